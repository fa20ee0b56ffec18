"""Tests how tools/hot_files judges profiles, and that its list names only files that exist."""
import runpy
import types
import unittest

import suite

tool = types.SimpleNamespace(**runpy.run_path(str(suite.ROOT / "tools/hot_files")))


class HotFiles(unittest.TestCase):
    def test_a_template_counts_for_its_caller_and_a_library_for_nobody(self):
        places = {"sort": "", "rank": "rank.cpp", "main": "main.cpp"}
        profile = tool.count_samples([["sort", "sort", "rank", "main"], ["main"], ["malloc", "rank", "main"]], places)
        self.assertEqual(profile.of_files, {"rank.cpp": 1, "main.cpp": 1})
        self.assertEqual(profile.elsewhere, 1)

    def test_every_workload_gets_within_its_allowed_loss_by_the_smaller_files(self):
        some = 0.7 * tool.ALLOWED_LOSS
        losses = [{"hot": 3.0, "small": some, "large": some}, {"only-here": 2 * some}, {"harmless": some}]
        sizes = {"hot": 900, "small": 10, "large": 900, "only-here": 900, "harmless": 1}
        self.assertEqual(tool.choose(losses, sizes), ["hot", "only-here", "small"])

    def test_a_moved_file_does_not_turn_cold_unnoticed(self):
        paths = (suite.ROOT / "cmake/hot_files.txt").read_text().splitlines()[1:]
        self.assertTrue(paths)
        self.assertEqual([path for path in paths if not (suite.ROOT / path).is_file()], [])


if __name__ == "__main__":
    suite.main()
