// Prepares the data of one run for the page: links each line of the story to its cause and its effects, and each
// revision to its object.

function makeRun(data, place) {
  const run = Object.assign({place}, data);
  run.byNumber = new Map(run.lines.map((line) => [line.n, line]));
  run.byRevision = new Map();
  run.objectOf = new Map();  // key -> object
  run.revisions = new Map();  // number -> {object, index, revision}
  for (const object of run.objects) {
    object.name = run.keys[object.key];
    Object.assign(object, partsOf(object.name, run));
    run.objectOf.set(object.name, object);
    object.revisions.forEach((revision, index) => run.revisions.set(revision.rev, {object, index, revision}));
  }
  const seen = new Map();  // component and revision -> the line in which it saw it
  const latest = new Map();  // actor and object -> the line before
  for (const line of run.lines) {
    line.who = run.actors[line.actor] || 'apiserver';
    line.rule = run.accesses[line.access];
    line.lane = run.lanes[run.places[line.actor]];
    line.key = line.about === undefined ? '' : run.keys[line.about];
    line.namespace = line.key ? partsOf(line.key, run).namespace : '';
    line.effects = [];
    link(run, line, seen, latest);
    if (line.rev) run.byRevision.set(line.rev, line);
  }
  return run;
}

// Splits "pods/default/web" into its parts. A key with two parts has no namespace.
function partsOf(key) {
  const words = key.split('/');
  return {resource: words[0], namespace: words.length > 2 ? words[1] : '', short: words[words.length - 1]};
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

// For narrow screens: gives all actors of a program one lane. Returns {lanes, places, hub} as in the data of the run.
function sharedLanes(run) {
  const names = {user: 'user', hub: 'apiserver', scheduler: 'scheduler', controller: 'controllers', kubelet: 'kubelets'};
  const families = [...new Set(run.lanes.map((lane) => lane.family))];
  const lanes = families.map((family) => {
    const own = run.lanes.filter((lane) => lane.family === family);
    return {family, group: '', name: family === 'user' && own.length === 1 ? own[0].name : names[family]};
  });
  const places = run.places.map((place) => families.indexOf(run.lanes[place].family));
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

// The rows of the story: its lines, long pauses, and the steps at the time at which they begin. Steps that begin one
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
