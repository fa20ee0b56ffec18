"""Runs the `console` blocks of the guides and reference pages, as tutorials_test.py does. Other blocks are not run.

By default it takes a sample of the pages. All of them: guides_test.py Examples
One page: guides_test.py Examples.test_node_autoscaling
"""
import sys
import unittest

from tutorials_test import MANUAL, Reader, commands_of, suite

PAGES = [page for part in ("guides", "reference") for page in sorted(MANUAL.glob(f"{part}/*.md")) if "```console" in page.read_text()]


class Guides(unittest.TestCase):
    def test_each_has_an_example_or_says_why_not(self):
        self.assertGreater(len(PAGES), 30)
        without = [page for page in MANUAL.glob("guides/*.md") if page not in PAGES]
        self.assertEqual([page.name for page in without if "No test runs" not in page.read_text()], [])


class Examples(Reader):
    oldest_kubectl = 31  # for `wait --for=create`

    def follow(self, page):
        self.run_commands(commands_of(page.read_text(), "console"))


for path in PAGES if sys.argv[1:] else suite.sample_of(PAGES, 6):
    setattr(Examples, "test_" + path.stem.replace("-", "_"), lambda self, page=path: self.follow(page))

if __name__ == "__main__":
    suite.main()
