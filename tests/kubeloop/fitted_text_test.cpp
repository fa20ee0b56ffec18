// Tests how lines, tables and pages of the manual are fitted to a terminal.
#include <doctest/doctest.h>

#include <string>

#include "kubeloop/built_in_files.hpp"
#include "kubeloop/results/fitted_text.hpp"
#include "libs/base/text.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::cli {
namespace {

std::string without_white_space(std::string text) {
  std::erase_if(text, is_space);
  return text;
}

TEST_CASE("a wide line breaks between words, and a code span stays together") {
  CHECK(fitted_lines("one two three four five\nsix", 14) == "one two three\n  four five\nsix");
  CHECK(fitted_lines("then run `lab list` now\n", 16) == "then run\n  `lab list` now\n");
  CHECK(fitted_lines("\033[31m✗ one two\033[0m\n", 9) == "\033[31m✗ one two\033[0m\n");
  CHECK(fitted_lines("> ", 40) == "> ");
  CHECK(fitted_lines("", 40).empty());
}

TEST_CASE("a row of a table continues below its last column") {
  const std::string words = "aaaaaaaaaa bbbbbbbbbb cccccccccc";
  CHECK(fitted_lines("web   " + words + " dd\n", 40) == "web   " + words + "\n      dd\n");
}

TEST_CASE("a last column that was broken for 100 columns is filled again, but separate lines stay apart") {
  const std::string half(44, 'a');
  const std::string row = "-x  " + half + " " + half + " b\n";
  CHECK(fitted_lines(row + "    cccccccc\n", 80) == "-x  " + half + "\n    " + half + " b cccccccc\n");
  CHECK(fitted_lines(row + "    c\n", 80) == "-x  " + half + "\n    " + half + " b\n    c\n");
  CHECK(fitted_lines(row + "-y  cccccccc\n", 80).ends_with(" b\n-y  cccccccc\n"));
}

TEST_CASE("the text of a lab is filled only if a line is too wide, and its choices keep their lines") {
  const std::string text = "one two three four\nfive\n  a) yes\n  b) no\n";
  CHECK(fitted_prose(text, 20) == text);
  CHECK(fitted_prose(text, 16) == "one two three\nfour five\n  a) yes\n  b) no\n");
}

TEST_CASE("a command to copy, a line of progress and a long word stay whole") {
  for (const char* line : {"  export KUBECONFIG=/a/b; cd /a/c\n", "Next: kubeloop lab start a --seed 1\n",
                           "\r * one two three four five\033[K", "https://example.test/a/b/c/d\n"})
    CHECK(fitted_lines(line, 12) == line);
}

TEST_CASE("the widest column of a table gives way") {
  CHECK(fitted_table({{"ID", "TITLE", "BEST"}, {"a", "one two three four five", "5%"}}, 24) ==
        "ID  TITLE           BEST\n"
        "a   one two three   5%\n"
        "    four five\n");
}

TEST_CASE("Markdown is filled to the width, except for its code") {
  CHECK(fitted_markdown("# A\n\none\ntwo three four five\n- six [seven](../b/c.md#d) eight\n  nine\n", 20) ==
        "# A\n\none two three four\nfive\n- six seven [c]\n  eight nine\n");
  CHECK(fitted_markdown("| a | b |\n|---|---|\n| x\\|y | z |\n", 20) == "a    b\nx|y  z\n");
  const std::string code = "```\none two three four five six\n| a |\n```\n";
  CHECK(fitted_markdown(code, 20) == code);
}

TEST_CASE("lists within lists, their code and quotations keep their margins") {
  CHECK(fitted_markdown("1. one two three four\n   * five six seven eight\n\n   ```sh\n   a  b\n   ```\n", 20) ==
        "1. one two three\n   four\n   - five six seven\n     eight\n\n   ```sh\n   a  b\n   ```\n");
  CHECK(fitted_markdown("> **one** <two> three `a](b)`\n", 20) == "> **one** <two>\n> three `a](b)`\n");
  CHECK(fitted_markdown("节点没有足够的内存\n", 12) == "节点没有足够\n的内存\n");
}

TEST_CASE("the pages of the manual fit 100 columns but for one line in twenty, and breaking lines loses nothing") {
  std::size_t lines = 0;
  std::size_t wide = 0;
  for (const auto& file : manual_files()) {
    if (!file.path.ends_with(".md")) continue;
    INFO(file.path);
    CHECK(without_white_space(fitted_lines(file.text, 60)) == without_white_space(std::string(file.text)));
    const std::string page = fitted_markdown(file.text, 100);
    for (const auto line : split(page, '\n')) {
      ++lines;
      if (utf8_length(line) > 100) ++wide;
    }
  }
  CHECK(lines > 1000);
  CHECK(wide <= lines / 20);
}

TEST_CASE("a line that is wider than the screen takes several rows") {
  CHECK(screen_rows("a\n\n0123456789a\n", 10) == 4);
}

}  // namespace
}  // namespace kubeloop::cli
