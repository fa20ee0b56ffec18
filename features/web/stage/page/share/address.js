// Keeps the fragment of a report's URL and what the report shows in step, and follows the links within the page.
// It never lets the browser follow such a link: in a sandboxed frame, a blob: page may not navigate to itself.

// Browsers refuse to change the URL more than about ten times a second.
const SHORTEST_INTERVAL = 200; // ms

export class Address {
  /** @param {(place: string) => void} visit shows what a fragment names; it gets it without "#" */
  constructor(visit) {
    this.visit = visit;
    this.place = '';
    this.timer = 0;
    this.knownHash = '';
    addEventListener('hashchange', () => this.read());
    addEventListener('click', (event) => this.onClick(event));
  }

  read() {
    this.knownHash = location.hash;
    this.place = location.hash.slice(1);
    try {
      this.place = decodeURIComponent(this.place);
    } catch {
      // A stray "%" stands for itself.
    }
    this.tellParent();
    this.visit(this.place);
  }

  /**
   * Goes to a place, as a link does. A frame adds nothing to the history of the page around it.
   * @param {string} place
   */
  go(place) {
    if (this.timer) this.write();
    if (parent === window && place !== this.place) history.pushState(null, '', '#' + place);
    this.knownHash = location.hash;
    this.place = place;
    this.write();
    this.visit(place);
  }

  /**
   * Names the place that the report already shows.
   * @param {string} place
   */
  note(place) {
    if (place === this.place) return;
    this.place = place;
    this.timer ||= setTimeout(() => this.write(), SHORTEST_INTERVAL);
  }

  write() {
    clearTimeout(this.timer);
    this.timer = 0;
    // The viewer has just changed the URL, and the event for that is still to come.
    if (location.hash !== this.knownHash) return;
    if (location.hash.slice(1) !== this.place) history.replaceState(null, '', '#' + this.place);
    this.knownHash = location.hash;
    this.tellParent();
  }

  // A page around the report, such as the playground, can then put the place into its own URL.
  tellParent() {
    if (parent !== window && !/^(run-\d+\/)?embed/.test(this.place))
      parent.postMessage({kubeloop: 'place', place: this.place}, '*');
  }

  /** @param {MouseEvent} event */
  onClick(event) {
    const href = event.target instanceof Element && event.target.closest('a[href^="#"]')?.getAttribute('href');
    const opensTab = parent === window && (event.ctrlKey || event.metaKey || event.shiftKey);
    if (!href || opensTab || event.defaultPrevented) return;
    event.preventDefault();
    this.go(href.slice(1));
  }
}
