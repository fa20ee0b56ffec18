// What COPY and ADD do with files. Nothing outside of the source's tree is read, even through links.
#pragma once
#include "features/toolbox/docker/layers.hpp"

namespace kubeloop::kubelet_sim::docker {

struct CopyPlan {
  FilePointer top;                   // the build context, or the root of `stage`
  const Container* stage = nullptr;  // with --from
  Words ignored;                     // the patterns of .dockerignore
  Words sources;
  std::string target;  // absolute; with a slash at its end, a directory
  std::optional<Credentials> owner;
  std::string mode;  // as for chmod; "": that of each source
  bool is_add = false;
};

void copy_files(const Engine& engine, const CopyPlan& plan, FileSystem& files);

// Creates what is missing of that directory, for `owner`. Returns its path without links.
std::string make_folder(const Engine& engine, FileSystem& files, const std::string& path, const Credentials& owner);

}  // namespace kubeloop::kubelet_sim::docker
