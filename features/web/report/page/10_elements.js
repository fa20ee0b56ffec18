// Helpers for the other scripts: they fill elements, and format times and counts. What the scripts take from the
// modules of the stage is named here (cmake/embed_page.cmake joins them).
const {h} = view_elements_js;
const {showRecording, finalFindings} = recording_js;
const {partsOf} = model_picture_js;
const {diffLines} = view_step_details_js;
const {Address} = share_address_js;
const {share} = share_menu_js;
const {parsePlace} = share_place_js;
const {fileStem, saveElement} = share_saving_js;

function replace(element, ...children) {
  element.replaceChildren(...children.flat().filter((child) => child !== null && child !== undefined));
}

// Formats microseconds since the beginning of the run, always with the same number of digits, so that columns align.
function clock(us) {
  if (us === null || us === undefined) return '';
  const seconds = us / 1e6;
  if (seconds < 600) return seconds.toFixed(3) + ' s';
  const minutes = Math.floor(seconds / 60);
  return minutes + ' min ' + (seconds - minutes * 60).toFixed(1).padStart(4, '0') + ' s';
}

// Formats a long duration, rounded to seconds: "3 min 20 s".
function roundedDuration(us) {
  const seconds = Math.round(us / 1e6), minutes = Math.floor(seconds / 60);
  if (seconds < 120) return seconds + ' s';
  return minutes + ' min' + (seconds % 60 ? ' ' + (seconds % 60) + ' s' : '');
}

function duration(us) {
  if (us < 1000) return us + ' µs';
  return us < 1e6 ? (us / 1000).toFixed(1) + ' ms' : clock(us);
}

function count(n, one, many) {
  return n.toLocaleString('en') + ' ' + (n === 1 ? one : many || one + 's');
}

// The font size of the page in pixels. All heights are multiples of it.
function rem() {
  return parseFloat(getComputedStyle(document.documentElement).fontSize);
}

// The width of a text in pixels, in the page's font.
function widthOf(text, weight, size) {
  widthOf.context = widthOf.context || document.createElement('canvas').getContext('2d');
  widthOf.context.font = weight + ' ' + size + 'px ' + getComputedStyle(document.body).fontFamily;
  return widthOf.context.measureText(text).width;
}

function isNarrow() {
  return matchMedia('(max-width: 759px)').matches;
}

// Creates a list that shows the first `step` entries, and a button that shows more.
function growing(entries, step, render, noun) {
  const list = h('div', {class: 'growing'});
  let shown = 0;
  const button = h('button', {type: 'button', class: 'more', onclick: () => more()});
  function more() {
    button.remove();
    for (const entry of entries.slice(shown, shown + step)) list.append(render(entry));
    shown = Math.min(entries.length, shown + step);
    if (shown < entries.length) {
      button.textContent = 'Show ' + count(Math.min(step, entries.length - shown), 'more ' + noun) + ' of ' +
          (entries.length - shown).toLocaleString('en');
      list.append(button);
    }
  }
  more();
  return list;
}
