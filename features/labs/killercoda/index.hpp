// The index.json of a Killercoda scenario as plain data, with the files that it names. Katacoda's keys `courseData` and
// `code` are read too.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "features/labs/lab.hpp"

namespace kubeloop::lab::killercoda {

// Both are empty if the index names no such file.
struct NamedFile {
  std::string path, text;
};

// The intro, a step or the finish.
struct Part {
  std::string title;
  NamedFile page, background, foreground, verify;
};

struct Asset {
  std::string node;
  std::string source;  // the path of its file
  std::string target;  // on the node, absolute
  std::string mode;    // as chmod takes it; may be empty
  std::string bytes;
};

struct Index {
  std::string path;
  std::string title, difficulty, time, image;
  Part intro, finish;
  std::vector<Part> steps;
  std::vector<Asset> assets;
  std::vector<std::string> warnings;
};

enum class Reading { kIndexOnly, kAllFiles };
// 400 for a mistake in it, and for a file that is missing or lies outside the directory. Each error names its file.
Result<Index> read_index(const std::string& directory, Reading reading);

// Whether the path of a file below assets/ fits a pattern, in which "**" stands for any directories. Pure.
bool matches_asset(std::string_view pattern, std::string_view path);

}  // namespace kubeloop::lab::killercoda
