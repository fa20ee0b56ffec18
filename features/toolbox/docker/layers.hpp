// Makes the layers of images: lists the files of a tree, and packs what has changed since an earlier list.
#pragma once
#include "features/toolbox/docker/engine.hpp"

namespace kubeloop::kubelet_sim::docker {

struct ListedFile {
  FilePointer file;
  std::array<std::int64_t, 4> state;  // changes with its text, mode and owner
};
// By their paths from the top of the tree, which begin with a slash.
using FileList = std::map<std::string, ListedFile>;

// `is_system`: it is the root of a container, whose /dev, /proc and /sys belong to no image.
FileList list_files(const Engine& engine, File& top, bool is_system);

// The entries of a tar archive, without its end. "" if nothing has changed.
std::string pack_changes(const Engine& engine, const FileList& before, const FileList& after);

// Ends the command if an image cannot have so many bytes.
void check_image_size(const Engine& engine, std::size_t bytes);

}  // namespace kubeloop::kubelet_sim::docker
