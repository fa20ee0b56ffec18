// Parses the configuration files of the simulated nginx, and finds the mistakes that people usually make in them.
#include "kubelet-sim/programs/servers/nginx_config.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxConfigBytes = 256 << 10;  // of all files together
constexpr const char* kTooLarge = "the configuration is too large for kubeloop";
constexpr int kMaxConfigDepth = 20;  // of blocks and includes

bool is_allowed_within(std::string_view name, std::string_view outer) {
  if (name == "server") return outer == "http" || outer == "upstream" || outer == "stream";
  if (name == "location") return outer == "server" || outer == "location";
  return (name != "http" && name != "events") || outer.empty();
}

// Nobody knows the directives of all modules, but none of them differs from a common one by a single letter.
bool is_misspelt_directive(std::string_view name) {
  static constexpr std::string_view kCommon[] = {"index", "listen", "location",    "proxy_pass", "return",
                                                 "root",  "server", "server_name", "try_files"};
  return std::ranges::any_of(kCommon, [name](std::string_view right) {
    std::string_view given = name;
    for (; !right.empty() && given.starts_with(right.front()); right.remove_prefix(1)) given.remove_prefix(1);
    for (; !right.empty() && given.ends_with(right.back()); right.remove_suffix(1)) given.remove_suffix(1);
    return std::max(given.size(), right.size()) == 1;
  });
}

class NginxParser {
 public:
  explicit NginxParser(FileSystem& files) : files_(files) {}

  void read_file(const std::string& path, NginxDirective& outer, int depth) {
    const auto file = files_.find(path);
    if (!file || file->is_folder()) {
      error = fmt::format("open() \"{}\" failed (2: No such file or directory)", path);
    } else if ((bytes_ += file->text().size() + path.size()) > kMaxConfigBytes) {
      error = kTooLarge;
    } else {
      const std::string text = file->text();
      Source source{path, text};
      read_block(source, outer, depth, false);
    }
  }

  std::string error;

 private:
  struct Source {
    std::string path;
    std::string_view rest;
    int line = 1;
    std::string place() const { return fmt::format("{}:{}", path, line); }
    char take() {
      const char c = rest[0];
      rest.remove_prefix(1);
      line += c == '\n';
      return c;
    }
  };

  static std::string read_word(Source& source) {
    const char quote = source.rest[0] == '"' || source.rest[0] == '\'' ? source.take() : '\0';
    std::string word;
    while (!source.rest.empty()) {
      const char next = source.rest[0];
      if (!quote && (is_space(next) || next == ';' || (next == '{' && !word.ends_with('$')))) break;
      if (source.take() == quote && quote) break;
      const bool is_escape =
          next == '\\' && !source.rest.empty() && std::string_view("n\"'\\").contains(source.rest[0]);
      const char c = is_escape ? source.take() : next;
      word += is_escape && c == 'n' ? '\n' : c;
    }
    return word;
  }

  // Returns the sign that ends them: one of ";{}", or 0 at the end of the file.
  static char read_words(Source& source, std::vector<std::string>& words) {
    while (!source.rest.empty()) {
      const char c = source.rest[0];
      if (c == ';' || c == '{' || c == '}') return source.take();
      if (c == '#') {
        source.rest.remove_prefix(std::min(source.rest.find('\n'), source.rest.size()));
      } else if (is_space(c)) {
        source.take();
      } else {
        words.push_back(read_word(source));
      }
    }
    return '\0';
  }

  void include(const std::string& given, NginxDirective& outer, int depth) {
    const std::string path = absolute_path("/etc/nginx", given), folder = absolute_path(path, "..");
    if (path.ends_with("_params")) return;
    if (!has_wildcards(path)) return read_file(path, outer, depth);
    const auto found = files_.find(folder);
    if (!found) return;
    if ((bytes_ += found->entries().size()) > kMaxConfigBytes) {
      error = kTooLarge;
      return;
    }
    for (const auto& [name, file] : File::Entries(found->entries())) {
      if (!error.empty() || name.starts_with('.') || !matches_pattern(base_name(path), name)) continue;
      read_file(absolute_path(folder, name), outer, depth);
    }
  }

  void read_block(Source& source, NginxDirective& outer, int depth, bool has_brace) {
    auto fail = [&](const std::string& what) { error = what + " in " + source.place(); };
    if (depth > kMaxConfigDepth) return fail("too deep nesting");
    while (error.empty()) {
      std::vector<std::string> words;
      const char end = read_words(source, words);
      if (words.empty() && end == (has_brace ? '}' : '\0')) return;
      if (end == '\0')
        return fail(words.empty() ? R"(unexpected end of file, expecting "}")"
                                  : R"(unexpected end of file, expecting ";" or "}")");
      if (end == '}' || words.empty()) return fail(fmt::format("unexpected \"{}\"", end));
      NginxDirective one{words[0], {words.begin() + 1, words.end()}, {}, source.place()};
      if (outer.name != "map" && is_misspelt_directive(one.name))
        return fail(fmt::format("unknown directive \"{}\"", one.name));
      if (!is_allowed_within(one.name, outer.name))
        return fail(fmt::format("\"{}\" directive is not allowed here", one.name));
      if (end == '{' &&
          (one.name == "listen" || one.name == "server_name" || one.name == "root" || one.name == "index")) {
        return fail(fmt::format("directive \"{}\" is not terminated by \";\"", one.name));
      }
      if (end == '{') read_block(source, one, depth + 1, true);
      one.name == "include" ? include(one.argument(), outer, depth + 1) : outer.block.push_back(std::move(one));
    }
  }

  FileSystem& files_;
  std::size_t bytes_ = 0;
};

}  // namespace

std::vector<const NginxDirective*> NginxDirective::all(std::string_view wanted) const {
  std::vector<const NginxDirective*> found;
  for (const auto& one : block) {
    if (one.name == wanted) found.push_back(&one);
  }
  return found;
}

const NginxDirective* NginxScope::find(std::string_view name) const {
  for (auto one = blocks.rbegin(); one != blocks.rend(); ++one) {
    if (const auto found = (*one)->all(name); !found.empty()) return found[0];
  }
  return nullptr;
}

std::expected<NginxConfig, std::string> read_nginx_config(FileSystem& files, const std::string& path) {
  NginxDirective config;
  NginxParser parser(files);
  parser.read_file(path, config, 0);
  if (!parser.error.empty()) return std::unexpected(parser.error);
  if (config.all("events").empty()) return std::unexpected("no \"events\" section in configuration");
  return std::make_shared<const NginxDirective>(std::move(config));
}

NginxConfig default_nginx_config(std::int64_t port) {
  thread_local std::map<std::int64_t, NginxConfig> by_port;  // only the ports of the image tables
  NginxConfig& known = by_port[port];
  if (known) return known;
  const NginxDirective server{"server", {}, {{"listen", {std::to_string(port)}}, {"root", {"/usr/share/nginx/html"}}}};
  return known = std::make_shared<const NginxDirective>(NginxDirective{"", {}, {NginxDirective{"http", {}, {server}}}});
}

}  // namespace kubeloop::kubelet_sim
