// The configuration of the simulated nginx, as a tree of directives. Only the syntax is checked; nginx.cpp acts on the
// directives that it knows and ignores the others.
#pragma once
#include <expected>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "libs/os/kernel/files.hpp"

namespace kubeloop::kubelet_sim {

// "listen 80;", or "location / { ... }" with its block.
struct NginxDirective {
  std::string name;
  std::vector<std::string> arguments;
  std::vector<NginxDirective> block;
  std::string place;  // "/etc/nginx/nginx.conf:12"

  // The directives of the block with that name.
  std::vector<const NginxDirective*> all(std::string_view wanted) const;
  // "" if there is none.
  std::string argument(std::size_t index = 0) const { return index < arguments.size() ? arguments[index] : ""; }
};

using NginxConfig = std::shared_ptr<const NginxDirective>;

// The blocks that apply to a request, from the outermost to the innermost.
struct NginxScope {
  std::vector<const NginxDirective*> blocks;

  // The innermost directive with that name; null if there is none.
  const NginxDirective* find(std::string_view name) const;
  std::string value(std::string_view name, std::string otherwise) const {
    const auto* directive = find(name);
    return directive ? directive->argument() : std::move(otherwise);
  }
};

// Reads the file with all that it includes. The result has no name, and the file as its block. The error is in the
// words of nginx.
std::expected<NginxConfig, std::string> read_nginx_config(FileSystem& files, const std::string& path);
// What the image's own files say, without reading them. All containers with that port share it.
NginxConfig default_nginx_config(std::int64_t port);

}  // namespace kubeloop::kubelet_sim
