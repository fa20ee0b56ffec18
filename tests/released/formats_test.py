"""Opens the files that releases wrote with today's programs. README.md lists them.

KUBELOOP names the program. With the classes of one archive as arguments, RELEASED_ARCHIVE may name a copy of it.
"""
import pathlib
import sys

from cases_3b1c538a import Version137
from cases_8b4fe0c import Clusters, Labs, Scheduling, Snapshots, Upgrades
from cases_api_calls import ApiCalls
from cases_bb23e3f import Course, Version136
from cases_part_points import PartPoints
from cases_playground import SavedWork
from cases_reviews import Reviews

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tools"))
import suite  # noqa: E402

__all__ = ["ApiCalls", "Clusters", "Course", "Labs", "PartPoints", "Reviews", "SavedWork", "Scheduling", "Snapshots",
           "Upgrades", "Version136", "Version137"]

if __name__ == "__main__":
    suite.main()
