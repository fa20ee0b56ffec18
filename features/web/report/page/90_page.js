// Builds the page from its parts, and handles navigation: keys, and links such as #line-12 or #object/pods/default/web.

const TABS = [['stage', 'Diagram'], ['steps', 'Result'], ['story', 'Story'], ['pods', 'Pods']];

class Page {
  constructor(run, element, address, prefix) {
    Object.assign(this, {run, address, prefix, diagram: run.story.lines.length ? run.story : run.log});
    this.story = new Story(this);
    this.inspector = new Inspector(this);
    this.filter = new Filter(run, () => this.apply());
    this.frame = h('div', {class: 'story-frame'}, this.story.element, this.inspector.element);
    this.pods = h('div', {class: 'pods-body'});
    this.leftOut = h('p', {class: 'note'});
    this.rawButton = h('button', {class: 'plain', name: 'raw', title: 'Every write, with its revision and its cause',
      onclick: () => address.go(prefix + (this.diagram === run.log ? 'story' : 'log'))}, 'Raw log');
    this.saveButton = h('button', {class: 'plain', 'data-share': 'sequence', onclick: () => this.save()}, 'Save as SVG');
    const part = (id, title, ...children) => h('section', {class: 'panel', id, 'aria-label': title}, h('h2', null, title), ...children);
    element.replaceChildren(
        h('section', {class: 'panel', id: 'filter'}, this.filter.element),
        part('story', 'Story', h('div', {class: 'story-bar'}, this.filter.tally, hints(), this.rawButton, this.saveButton),
            this.leftOut, this.frame),
        run.pods.length ? part('pods', 'Pods', this.pods) : '');
    const steps = element.parentElement.querySelector('[data-part=steps]');
    steps.id = 'steps';
    steps.querySelector('details').open = true;
    for (const row of steps.querySelectorAll('tbody tr')) this.linkStep(row);
    this.story.layOut();
    this.apply();
  }

  // Shows one of TABS. The filter belongs to all but the first two.
  showTab(name) {
    if (this.tab === name) return;
    this.tab = document.documentElement.dataset.tab = name;
    for (const panel of document.querySelectorAll('.panel')) {
      panel.classList.toggle('is-shown', panel.id === name || (panel.id === 'filter' && name !== 'steps'));
    }
    for (const link of document.querySelectorAll('.parts a')) {
      if (link.dataset.tab === name) link.setAttribute('aria-current', 'page');
      else link.removeAttribute('aria-current');
    }
    if (name === 'story') this.story.layOut();
    scrollTo(0, 0);
  }

  linkStep(row) {
    const number = Number(row.dataset.step);
    if (number > this.run.steps.length) return;
    row.classList.add('is-link');
    const cell = row.querySelector('.number');
    cell.replaceChildren(h('a', {href: this.link('scenario-step-' + number)}, number));
    row.addEventListener('click', (event) => {
      if (!event.target.closest('a')) this.address.go(this.prefix + 'scenario-step-' + number);
    });
  }

  // Shows the story or the raw log.
  showDiagram(diagram) {
    if (diagram === this.diagram || !diagram.lines.length) return;
    this.mark(null);
    this.diagram = diagram;
    this.story.show([]);
    this.story.layOut();
    this.apply();
  }

  save() {
    this.choose(null);
    saveElement(fileStem(this.run.scenario) + '-sequence', this.story.element, this.run.scenario, () => this.story.layOut());
  }

  apply() {
    const lines = this.filter.lines(this.diagram), left = this.diagram.linesLeftOut;
    this.story.show(lines);
    this.filter.showCount(lines.length, this.diagram.lines.length);
    this.rawButton.setAttribute('aria-pressed', String(this.diagram === this.run.log));
    this.saveButton.disabled = this.story.rows.rows.length > MAX_COMPLETE;
    this.saveButton.title = this.saveButton.disabled ? 'An image has at most ' + MAX_COMPLETE + ' rows: use the filter' : '';
    this.leftOut.hidden = !left;
    this.leftOut.textContent = 'To keep this page small, the last ' + count(left, 'line') + ' are not on it; --report json=FILE has all writes.';
    const pods = this.run.pods.filter((pod) => this.filter.matches(this.run.keys[pod.key]));
    replace(this.pods, pods.length ? podsTable(this, pods) : h('p', {class: 'quiet'}, 'Nothing here matches the filter.'));
  }

  link(place) {
    return '#' + this.prefix + place;
  }

  neighbours(line) {
    const place = this.story.shown.indexOf(line);
    return [this.story.shown[place - 1], this.story.shown[place + 1]];
  }

  choose(line, hasFocus) {
    if (line && this.story.chain && this.story.chain.line === line && !hasFocus) line = null;
    this.mark(line);
    if (line) this.story.reveal(line, hasFocus);
    this.address.note(this.prefix + (line ? placeOf(line) : this.diagram === this.run.log ? 'log' : 'story'));
  }

  mark(line) {
    const wasOpen = Boolean(this.story.chain);
    this.story.choose(line);
    this.inspector.show(line);
    this.frame.classList.toggle('has-inspector', Boolean(line));
    if (wasOpen !== Boolean(line)) this.story.layOut();  // the panel has changed the width of the story
  }

  // j and k, or up and down: from the chosen line to its neighbours.
  move(by) {
    const shown = this.story.shown;
    const chosen = this.story.chain && shown.indexOf(this.story.chain.line);
    const next = chosen === null || chosen < 0 ? (by > 0 ? 0 : shown.length - 1) : chosen + by;
    if (shown[next]) this.choose(shown[next], true);
  }

  follow(isBack) {
    const chosen = this.story.chain && this.story.chain.line;
    const next = chosen && (isBack ? chosen.because : chosen.effects[0]);
    if (next) this.showLine(next);
  }

  // A line that the filter hides is shown by clearing the filter.
  showLine(line) {
    if (!this.story.indexOf.has(line.n)) {
      this.filter.reset();
    }
    this.choose(line, true);
  }

  goTo(place) {
    const [, kind, number] = place.match(/^(sentence|line|rev|scenario-step|story|log)(?:-(\d+))?$/) || [];
    this.showTab(kind ? 'story' : new Map(TABS).has(place) ? place : 'stage');
    if (!kind) return;
    this.showDiagram(kind === 'story' || kind === 'sentence' ? this.run.story : this.run.log);
    if (kind === 'scenario-step') return this.story.revealStep(Number(number));
    const line = kind === 'rev' ? this.run.byRevision.get(Number(number)) : this.diagram.lines[number - 1];
    if (line) this.showLine(line);
  }
}

function start() {
  const data = JSON.parse(document.getElementById('data').textContent);
  const articles = [...document.querySelectorAll('article.run')];
  const heading = (place) => articles[place].querySelector('h1').textContent;
  const address = new Address(visit);
  let page = null, stage = null, viewing = null;
  function open(place) {
    articles.forEach((article, index) => {
      article.hidden = index !== place;
      if (index !== place) article.querySelector('.drawn').replaceChildren();
      if (index !== place) article.querySelector('[data-part=steps]').removeAttribute('id');
    });
    const prefix = articles.length === 1 ? '' : 'run-' + (place + 1) + '/';
    page = new Page(makeRun(data.runs[place], place), articles[place].querySelector('.drawn'), address, prefix);
    replace(document.querySelector('.parts'), TABS.filter(([id]) => id === 'stage' || document.getElementById(id))
        .map(([id, name]) => h('li', null, h('a', {href: page.link(id), 'data-tab': id}, name))));
    if (stage) stage.close();
    stage = showRecording(document.querySelector('.s-page'), page.run.stage, heading(place),
        articles[place].querySelector('.head .lead')?.textContent || '', page.run.steps);
    const sharing = share(stage, prefix, (text) => address.note(text));
    viewing = sharing.viewing;
    replace(document.querySelector('.sharing'), sharing.elements);
    const findings = articles[place].querySelector('.findings');
    replace(findings, finalFindings(stage));
    findings.onclick = (event) => {
      if (!event.target.closest('[data-do]')) return;
      address.go(prefix + 'stage');
      stage.onClick(event);
    };
    const select = document.querySelector('.runs select');
    if (select) select.value = String(place);
  }
  if (articles.length === 1) document.querySelector('.runs').append(h('span', {class: 's-cluster'}, heading(0)));
  if (articles.length > 1) {
    document.querySelector('.runs').append(h('label', null, h('span', {class: 'out-of-sight'}, 'Scenario'),
        h('select', {onchange: (event) => address.go('run-' + (Number(event.target.value) + 1) + '/' + page.tab)},
            data.runs.map((run, index) => h('option', {value: index}, run.scenario + ': ' + run.verdict)))));
  }
  function visit(fragment) {
    const [, run, place] = fragment.match(/^(?:run-(\d+)\/)?(.*)$/s);
    const wanted = Math.min(articles.length - 1, Math.max(0, Number(run || 1) - 1));
    if (!page || (run && wanted !== page.run.place)) open(wanted);
    // Whoever opens a run that has failed wants to know where.
    page.goTo(place || (page.run.verdict === 'passed' ? 'stage' : 'steps'));
    viewing.show(parsePlace(place) || {});
    if (/^objects?\b/.test(place)) showHistory(stage, place.slice('object/'.length));
  }
  addEventListener('keydown', (event) => onKey(event, page));
  address.read();
}

// Opens the diagram's object panel at the end of the run, where it has the whole history.
function showHistory(stage, key) {
  stage.player.goLive();
  stage.run('select', key);
  stage.run('view', 'History');
}

function onKey(event, page) {
  if (event.ctrlKey || event.metaKey || event.altKey || page.tab !== 'story') return;
  const isTyping = event.target.closest('input, select, textarea');
  if (event.key === 'Escape') {
    if (isTyping) event.target.blur();
    return page.choose(null);
  }
  if (isTyping) return;
  const isInStory = event.target.closest('.rows') || page.story.chain;
  const arrow = isInStory && {ArrowDown: 'j', ArrowUp: 'k', ArrowLeft: 'h', ArrowRight: 'l'}[event.key];
  const actions = {j: () => page.move(1), k: () => page.move(-1), h: () => page.follow(true), l: () => page.follow(false), '/': () => page.filter.search.focus()};
  const action = actions[arrow || event.key];
  if (!action) return;
  event.preventDefault();
  action();
}

start();
