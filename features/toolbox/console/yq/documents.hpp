// The YAML of yq: values of jq that remember how they were written, so that what an expression does not change keeps
// its quotes, its brackets and the spelling of its numbers. Errors are a jq::Failure.
#pragma once
#include <map>

#include "libs/os/commands/jq_filter.hpp"

namespace kubeloop::kubelet_sim::yq {

struct Node {
  jq::Value value;
  char style = ' ';            // the sign with which it begins: a quote, | or a bracket; a space for none
  char key_style = ' ';        // the same for its key
  std::string written;         // of a number, a boolean or null
  std::vector<Node> children;  // one for each item of the value

  // Null if there is none.
  const Node* child(const jq::Value& key) const;
};

struct Documents {
  std::vector<Node> roots;
  bool has_comments = false;
  bool begins_with_separator = false;
};
// Fails for anchors, aliases and tags, which are not simulated.
Documents read_documents(jq::Values& values, const std::string& text, const std::string& name);

struct YamlLayout {
  std::size_t indent = 2;
  bool keeps_styles = true;
  bool unwraps_strings = true;  // a result that is a string is printed without quotes
};

// Writes the results that an expression has for one document.
class YamlWriter {
 public:
  // `root` must outlive it.
  YamlWriter(jq::Values& values, const Node& root, YamlLayout layout);
  // `place` is the node that was where the value is, if that is known. Ends with a line break.
  std::string text(const jq::Value& value, const Node* place);
  // The node from which the value comes; null for a new one.
  const Node* origin_of(const jq::Value& value, const Node* place) const;

 private:
  void remember(const Node& node);
  char style_of(const jq::Value& value, const Node* origin) const;
  bool is_block(const jq::Value& value, const Node* origin) const;
  std::string scalar(const jq::Value& value, const Node* origin, std::size_t indent, bool is_in_flow);
  std::string key_text(const jq::Value& key, const Node* place, bool is_in_flow);
  std::string flow(const jq::Value& value, const Node* origin, std::size_t indent, bool is_in_flow);
  void add_block(const jq::Value& value, const Node* origin, std::size_t indent, std::string& text);

  jq::Values& values_;
  YamlLayout layout_;
  std::map<const jq::Content*, const Node*> origins_;  // of strings and collections
  std::map<const jq::Content*, const Node*> owners_;   // of keys
};

}  // namespace kubeloop::kubelet_sim::yq
