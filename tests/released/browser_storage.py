"""Copies the playground's IndexedDB database out of a browser and into one, without the code of the page."""
import json
import pathlib

HERE = pathlib.Path(__file__).resolve().parent
NO_SAMPLE = "there is no tests/released/playground-*.json; make_playground.py writes one"
RESULT_OF = """const resultOf = (request) => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
});"""
DUMP = """
  const [{name, version}] = await indexedDB.databases();
  const database = await resultOf(indexedDB.open(name));
  const stores = {};
  for (const storeName of database.objectStoreNames) {
    const store = database.transaction(storeName).objectStore(storeName);
    const [keys, values] = await Promise.all([store.getAllKeys(), store.getAll()].map(resultOf));
    stores[storeName] = keys.map((key, index) => [key, values[index]]);
  }
  database.close();
  return JSON.stringify({name, version, stores});
"""
RESTORE = """
  const opening = indexedDB.open(saved.name, saved.version);
  opening.onupgradeneeded = () => {
    for (const [name, records] of Object.entries(saved.stores)) {
      const store = opening.result.createObjectStore(name);
      for (const [key, value] of records) store.put(value, key);
    }
  };
  (await resultOf(opening)).close();
"""


def samples():
    """Returns what make_playground.py has written, by file name."""
    return {path.name: json.loads(path.read_bytes()) for path in sorted(HERE.glob("playground-*.json"))}


def notes_of(sample):
    return dict(sample["database"]["stores"]["notes"])


def last_result(sample):
    """The text of the newest exam's result."""
    notes = notes_of(sample)
    return notes["reviews"][-1]["result"] if "reviews" in notes else notes["examResult"]["json"]


def run_on_blank_page(server, tab, script):
    (server.folder / "blank.html").write_text('<!doctype html><link rel="icon" href="data:,">')
    tab.visit("blank.html")
    return tab.run(f"(async () => {{ {RESULT_OF} {script} }})()")


def dump(server, tab):
    """Returns the database's name, its version, and the [key, value] pairs of each store."""
    return json.loads(run_on_blank_page(server, tab, DUMP))


def restore(server, tab, database):
    """Creates the database from a result of dump(). The browser must not have opened the playground yet."""
    run_on_blank_page(server, tab, f"const saved = {json.dumps(database)}; {RESTORE}")
