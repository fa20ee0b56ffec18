// Prepares the data of one run for the page. It has two sequence diagrams: the story, whose lines are sentences, and
// the raw log, with a line for each write. Each line is linked to its cause and its effects.

function makeRun(data, place) {
  const run = Object.assign({place}, data);
  run.byRevision = new Map();  // the lines of the raw log
  run.writes = new Map(run.stage.steps.filter((step) => step.kind === 'write').map((step) => [step.rev, step]));
  for (const diagram of [run.log, run.story]) {
    for (const line of diagram.lines) {
      line.diagram = diagram;
      line.isSentence = diagram === run.story;
      line.who = run.actors[line.actor] || 'apiserver';
      line.rule = run.accesses[line.access];
      line.lane = diagram.lanes[line.place];
      line.key = line.about === undefined ? '' : run.keys[line.about];
      line.effects = [];
      line.sentence = null;  // a run is prepared again each time that it is opened
      line.lane.isShared ||= (line.lane.who ??= line.who) !== line.who;
    }
  }
  const seen = new Map();  // component and revision -> the line in which it saw it
  const latest = new Map();  // actor and object -> the line before
  for (const line of run.log.lines) {
    link(run, line, seen, latest);
    if (line.rev) run.byRevision.set(line.rev, line);
  }
  for (const line of run.story.lines) linkSentence(run, line);
  return run;
}

// The cause of a sentence that tells a write is the nearest cause of that write which has a sentence too.
function linkSentence(run, line) {
  line.write = run.byRevision.get(line.rev);
  if (!line.write) return;
  let cause = line.write;
  while (cause && !cause.sentence) cause = cause.because;
  line.because = cause && cause.sentence;
  if (cause) cause.sentence.effects.push(line);
  line.write.sentence = line;
}

// The name of a line in the URL.
function placeOf(line) {
  return (line.isSentence ? 'sentence-' : 'line-') + line.n;
}

// Finds the line that caused this one: the one in which its actor saw the change, else the one that wrote the change;
// for a timer, the actor's previous line about the same object.
function link(run, line, seen, latest) {
  const component = line.who.split('/')[0];
  const turn = line.who + ' ' + line.key;
  let cause = null;
  if (line.seen) {
    cause = run.byRevision.get(line.seen) || null;
    seen.set(component + ' ' + line.seen, line);
  } else if (line.cause && line.cause !== 'timer') {
    const revision = Number(line.cause);
    const before = latest.get(turn);  // in the same turn: the decision before the binding, the binding before the event
    const isSameTurn = before && before.cause === line.cause && (before.action === 'decides' || line.action === 'event');
    cause = isSameTurn ? before : seen.get(component + ' ' + revision) || run.byRevision.get(revision) || null;
  }
  line.isContinued = !cause && line.cause === 'timer' && line.key !== '' && latest.has(turn);
  if (line.isContinued) cause = latest.get(turn);
  line.because = cause;
  if (cause) cause.effects.push(line);
  if (line.key) latest.set(turn, line);
}

// All lines that led to this one, and all that it has caused.
function chainOf(line) {
  const before = new Set(), after = new Set();
  for (let at = line.because; at; at = at.because) before.add(at.n);
  const open = [line];
  while (open.length && after.size < 5000) {
    for (const effect of open.pop().effects) {
      if (after.has(effect.n)) continue;
      after.add(effect.n);
      open.push(effect);
    }
  }
  const all = [...before, line.n, ...after];
  return {line, before, after, first: Math.min(...all), last: Math.max(...all)};
}

// For narrow screens: gives all actors of a program one lane. `places` has the new lane of each old one.
function sharedLanes(diagram) {
  const names = {user: 'user', hub: 'apiserver', scheduler: 'scheduler', controller: 'controllers', kubelet: 'kubelets'};
  const families = [...new Set(diagram.lanes.map((lane) => lane.family))];
  const lanes = families.map((family) => {
    const own = diagram.lanes.filter((lane) => lane.family === family);
    return {family, group: '', name: family === 'user' && own.length === 1 ? own[0].name : names[family]};
  });
  const places = diagram.lanes.map((lane) => families.indexOf(lane.family));
  return {lanes, places, hub: families.indexOf('hub')};
}

function directionOf(line) {
  if (line.action === 'sees') return 'from';
  const isOwn = line.lane.family === 'hub';
  return isOwn || ['decides', 'works on', 'gap'].includes(line.action) ? 'within' : 'to';
}

// "controller-manager/job" -> "job", "kubelet-sim/node-1" -> "kubelet node-1".
function shortName(who) {
  return who.replace('controller-manager/', '').replace('kubelet-sim/', 'kubelet ');
}

// Replaces "->" by a typographic arrow.
function withArrows(text) {
  return text.replaceAll(' -> ', ' → ');
}

// The text of a line in which the search looks.
function textOf(line) {
  if (line.text === undefined) {
    line.text = [line.who, line.action, line.object, line.rev ? 'rev ' + line.rev : '', ...(line.details || [])]
        .join(' ').toLowerCase();
  }
  return line.text;
}

// Pauses of at least this length get a row of their own: 5 s in microseconds.
const LONG_PAUSE = 5e6;

// The rows of the raw log: its lines, long pauses, and the steps at the time at which they begin. Steps that begin one
// directly after the other share a row.
function rowsOf(run, lines) {
  const rows = [];
  let next = 0;
  const steps = (isBegun) => {
    const first = next;
    while (next < run.steps.length && isBegun(run.steps[next].from)) ++next;
    if (next > first) rows.push({steps: [first, next - 1], after: rows.length ? rows[rows.length - 1].line?.n : 0});
  };
  if (lines.length && run.steps.length && lines[0].t < run.steps[0].from) rows.push({title: 'The cluster starts'});
  let last = null;
  for (const line of lines) {
    if (last && line.t - last.t >= LONG_PAUSE) rows.push({pause: line.t - last.t, after: last.n});
    last = line;
    // A line of the scenario itself belongs to the step that was running, even if the next one begins at the same time.
    steps((from) => from < line.t || (from === line.t && line.lane.family !== 'user'));
    rows.push({line});
  }
  steps(() => true);
  return rows;
}
