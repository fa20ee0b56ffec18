// The syntax of a Dockerfile, for `docker build` and for the checks of labs. Pure. Errors are 422.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "libs/base/result.hpp"
#include "libs/os/kernel/packed_variables.hpp"

namespace kubeloop::kubelet_sim::docker {

struct HereDocument {
  std::string end;  // the word that ends it
  std::string text;
};

struct Instruction {
  std::size_t line = 0;
  std::string name;     // in lowercase
  std::string written;  // all of it, on one line
  std::vector<std::pair<std::string, std::string>> flags;
  std::string text;                              // what follows the flags
  std::optional<std::vector<std::string>> list;  // if that is a JSON list of strings
  std::vector<HereDocument> here_documents;

  std::optional<std::string> flag(std::string_view wanted) const;  // the last of that name
};

struct Stage {
  Instruction from;
  std::string image;
  std::string name;  // in lowercase; "" if it has none
  std::vector<Instruction> steps;
};

struct Dockerfile {
  std::vector<Instruction> arguments;  // those before the first FROM
  std::vector<Stage> stages;
};

// The error names the line that Docker cannot parse.
Result<Dockerfile> parse_dockerfile(std::string_view text);

// Splits at the spaces outside of quotes. The words keep their quotes and backslashes.
std::vector<std::string> quoted_words(std::string_view text);

// Removes quotes and backslashes, and replaces $NAME, ${NAME}, and ${NAME:-WORD} with -, + or ?, and with or without
// the colon. Any other form is an error.
Result<std::string> expand_word(std::string_view word, const Variables& variables);

}  // namespace kubeloop::kubelet_sim::docker
