// Prints objects in the formats of -o, and rows in columns.
#include "features/toolbox/kubectl/printing.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/toolbox/kubectl/go_format.hpp"
#include "libs/api/codec/go_texts.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/field_error.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/counted_bytes.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

struct OutputFormat {
  std::string_view name;
  std::string_view meaning;   // the format that it is a spelling of; for a file, that of its content
  bool has_template = false;  // "NAME=TEMPLATE", or --template
  bool reads_file = false;    // the template is the name of a file
  bool is_only_for_tables = false;
};

constexpr OutputFormat kOutputFormats[] = {{"custom-columns", "custom-columns", true, false, true},
                                           {"custom-columns-file", "custom-columns", true, true, true},
                                           {"go-template", "go-template", true},
                                           {"go-template-file", "go-template", true, true},
                                           {"json", "json"},
                                           {"jsonpath", "jsonpath", true},
                                           {"jsonpath-as-json", "jsonpath-as-json", true},
                                           {"jsonpath-file", "jsonpath", true, true},
                                           {"name", "name"},
                                           {"template", "go-template", true},
                                           {"templatefile", "go-template", true, true},
                                           {"wide", "wide", false, false, true},
                                           {"yaml", "yaml"}};

// With the argument of the format.
std::pair<OutputFormat, std::string> chosen_output_format(const Flags& flags, bool has_tables) {
  std::string argument = flags.value("template"), output = flags.value("output");
  if (output.empty()) output = argument.empty() ? "name" : "go-template";
  if (output == "kyaml") give_up("kubeloop: the output format kyaml is not simulated; use -o yaml");
  Words allowed;
  for (const auto& format : kOutputFormats) {
    if (format.is_only_for_tables && !has_tables) continue;
    allowed.emplace_back(format.name);
    if (format.name == (format.has_template ? output : to_lower(output))) return {format, argument};
    if (format.has_template && argument.empty() && output.starts_with(allowed.back() + "="))
      return {format, output.substr(format.name.size() + 1)};
  }
  give_up(fmt::format(R"(unable to match a printer suitable for the output format "{}", allowed formats are: {})",
                      output, fmt::join(allowed, ",")));
}

void hide_managed_fields(Json& object) {
  if (json_at(object, "metadata").is_object()) object["metadata"].erase("managedFields");
}

bool is_list_of_objects(const Json& object) {
  return text_at(object, "kind").ends_with("List") && json_at(object, "items").is_array();
}

bool is_watch_event(const Json& object) {
  return !object.contains("kind") && object.contains("type") && object.contains("object");
}

std::string json_document(const Json& object) {
  if (!is_watch_event(object)) return api::html_escaped_json(json_text(object, 4)) + "\n";
  return api::html_escaped_json(
      fmt::format("{{\"type\":{},\"object\":{}}}\n", json_text(object["type"]), json_text(object["object"])));
}

// "deployment.apps/web"
std::string kind_and_name(const Json& object) {
  const std::string version = text_at(object, "apiVersion"), name = text_at(object, "metadata.name");
  const std::string group = version.contains('/') ? "." + version.substr(0, version.find('/')) : "";
  return fmt::format("{}{}/{}\n", to_lower(text_at(object, "kind")), group, name.empty() ? "<unknown>" : name);
}

Words words_of_column_line(std::string line) {
  std::ranges::replace_if(line, is_space, ' ');
  Words words;
  for (const auto word : split(line, ' ')) {
    if (!word.empty()) words.emplace_back(word);
  }
  return words;
}

}  // namespace

void check_printer_flags(Shell& shell, const Flags& flags, bool has_tables) {
  // A file may be a pipe, which can be read only once.
  if (!chosen_output_format(flags, has_tables).first.reads_file) const ObjectPrinter printer(shell, flags);
}

ObjectPrinter::ObjectPrinter(Shell& shell, const Flags& flags) : shell_(shell), flags_(flags) {
  const auto chosen = chosen_output_format(flags, true);
  const OutputFormat& format = chosen.first;
  format_ = format.meaning;
  template_ = chosen.second;
  if (format.has_template && template_.empty()) {
    give_up(format.is_only_for_tables ? "custom-columns format specified but no custom columns given"
                                      : "template format specified but no template given");
  }
  if (format.reads_file) {
    if (const auto refusal = refusal_of([&] { template_ = read_file(shell, chosen.second); })) {
      give_up(fmt::format("error reading {}template {}, {}", format.is_only_for_tables ? "" : "--", chosen.second,
                          refusal->message));
    }
  }
  if (format_ == "custom-columns") read_columns(template_, format.reads_file);
  if (format_.starts_with("jsonpath")) check_json_template(template_);
  if (format_ == "go-template") {
    shell.scan(template_.size() * kBytesOfWord);
    auto parsed = go_template::parse(template_);
    if (!parsed) give_up(fmt::format("error parsing template {}, {}", template_, parsed.error()));
    parsed_ = std::move(*parsed);
  }
}

void ObjectPrinter::read_columns(const std::string& text, bool is_file) {
  Words names;
  if (is_file) {
    const auto lines = split(trim(text, "\n"), '\n');
    if (lines.size() < 2) {
      give_up(
          fmt::format("invalid template, missing {} line. Expected format is one line of space separated headers, "
                      "one line of space separated column specs.",
                      text.empty() ? "header" : "spec"));
    }
    names = words_of_column_line(std::string(lines[0]));
    column_paths_ = words_of_column_line(std::string(lines[1]));
    if (names.size() != column_paths_.size()) {
      give_up(fmt::format("number of headers ({}) and field specifications ({}) don't match", names.size(),
                          column_paths_.size()));
    }
  } else {
    for (const auto column : split(text, ',')) {
      const auto colon = column.find(':');
      if (colon == column.npos)
        give_up(fmt::format("unexpected custom-columns spec: {}, expected <header>:<json-path-expr>", column));
      names.emplace_back(column.substr(0, colon));
      column_paths_.emplace_back(column.substr(colon + 1));
    }
  }
  if (is_file || !flags_.is_on("no-headers")) column_head_ = fmt::format("{}\n", fmt::join(names, "\t"));
}

void ObjectPrinter::add_columns(const Json& item) {
  Words cells;
  for (const auto& path : column_paths_) {
    Words texts;
    if (!path.empty()) {
      for (const Json& value : json_values_at(shell_, path, item)) texts.push_back(go_text(value));
    }
    cells.push_back(texts.empty() ? "<none>" : fmt::format("{}", fmt::join(texts, ",")));
    shell_.use_memory(kBytesOfWord + cells.back().size());
  }
  pending_ += without_terminal_controls(fmt::format("{}\n", fmt::join(cells, "\t")));
}

void ObjectPrinter::add_go_template(const Json& object) {
  const auto count_step = [this](std::size_t bytes) {
    shell_.take_step();
    shell_.use_memory(bytes);
  };
  const auto outcome =
      go_template::execute(*parsed_, object, {flags_.is_on("allow-missing-template-keys", true), count_step});
  pending_ += outcome.output;
  if (outcome.error.empty()) return;
  pending_ += fmt::format(
      "Error executing template: {}. Printing more information for debugging the template:\n"
      "\ttemplate was:\n\t\t{}\n\traw data was:\n\t\t{}\n\tobject given to template engine was:\n\t\t{}\n\n",
      outcome.error, template_, api::html_escaped_json(json_text(object)), go_text(object));
  flush();
  give_up(fmt::format("error executing template {}: {}", api::go_quoted(template_), outcome.error));
}

void ObjectPrinter::add(Json object) {
  const bool is_list = is_list_of_objects(object), is_first = std::exchange(is_first_, false);
  if (format_ == "go-template") return add_go_template(object);
  if (format_.starts_with("jsonpath")) {
    const JsonPathOptions options{flags_.is_on("allow-missing-template-keys", true), format_ != "jsonpath"};
    pending_ += fill_json_template(shell_, template_, object, options);
  } else if (format_ == "json" || format_ == "yaml") {
    if (!flags_.is_on("show-managed-fields")) {
      hide_managed_fields(object);
      if (is_list) std::ranges::for_each(object["items"], hide_managed_fields);
    }
    if (format_ == "yaml" && !is_first) pending_ += "---\n";
    pending_ += format_ == "json" ? json_document(object) : api::to_yaml(object);
  } else {
    pending_ += std::exchange(column_head_, "");
    for (const Json& item : is_list ? std::move(object["items"]) : Json::array({std::move(object)})) {
      if (format_ == "custom-columns") {
        add_columns(item);
      } else {
        pending_ += kind_and_name(is_watch_event(item) ? item["object"] : item);
      }
    }
  }
}

void ObjectPrinter::flush(bool aligns_tabs) {
  const std::string text = std::exchange(pending_, "");
  shell_.print(aligns_tabs || format_ == "custom-columns" ? tabs_.aligned(text) : text);
}

void Invocation::print_object(Json object) {
  ObjectPrinter printer(shell, flags);
  printer.add(std::move(object));
  printer.flush();
}

void Invocation::report(const Target& target, const Json& object, const std::string& what) {
  const std::string output = flags.value("output");
  if (output == "name") return shell.print(target.label() + "\n");
  if (!output.empty() || !flags.value("template").empty()) return print_object(object);
  const char* note = is_dry_run("client") ? " (dry run)" : is_dry_run("server") ? " (server dry run)" : "";
  shell.print(fmt::format("{} {}{}\n", target.label(), what, note));
}

void Invocation::print_rows(const std::vector<Words>& rows) {
  std::string text;
  for (const auto& row : rows) {
    shell.take_step();
    text += fmt::format("{}\n", fmt::join(row, "\t"));
  }
  shell.print(TabWriter::for_tables().aligned(text));
}

}  // namespace kubeloop::kubelet_sim::kubectl
