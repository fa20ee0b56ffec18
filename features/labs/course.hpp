// Finds the labs and Killercoda scenarios below some directories, at any depth, and gives each an id of its own.
// Where a directory has Killercoda's structure.json, its items say which scenarios count, and in which order.
#pragma once
#include <string>
#include <vector>

namespace kubeloop::lab {

struct CourseEntry {
  std::string id;
  std::string directory;
  std::string title;         // from a structure.json; "": the lab's own
  std::size_t position = 0;  // rises with the order that a structure.json gives; 0: it gives none
};

struct Course {
  std::vector<CourseEntry> entries;
  std::vector<std::string> warnings;  // about what was left out; each begins with a path
};

// A lab replaces one of the same name from an earlier directory, unless both are Killercoda scenarios. Other labs of
// one name get the first directory in which their paths differ as a prefix: "cka-logging", "ckad-logging".
Course find_course(const std::vector<std::string>& directories);

// The name itself if it is a valid id. A name that had to be changed gets a hash, so that "a b" and "a-b" differ.
std::string id_of_name(const std::string& name);

}  // namespace kubeloop::lab
