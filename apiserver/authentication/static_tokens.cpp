// The tokens of --token-auth-file, a CSV file that is read once at the start. They never expire.
#include "apiserver/authentication/authenticator.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/invisible_characters.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::apiserver {
namespace {

// A field in quotes may contain commas, and quotes if they are doubled. Nothing when a quote is misplaced.
std::optional<std::vector<std::string>> csv_fields(std::string_view line) {
  std::vector<std::string> fields(1);
  bool is_quoted = false;
  char previous = ',';
  for (char c : line) {
    if (c == '"') {
      if (!is_quoted && previous != ',' && previous != '"') return std::nullopt;
      if (!is_quoted && previous == '"') fields.back() += c;
      is_quoted = !is_quoted;
    } else if (c == ',' && !is_quoted) {
      fields.emplace_back();
    } else {
      fields.back() += c;
    }
    previous = c;
  }
  if (is_quoted) return std::nullopt;
  return fields;
}

// The headings of a spreadsheet would otherwise become a user with the token "token".
bool are_column_headings(const std::vector<std::string>& fields) {
  const std::string second = to_lower(fields[1]);
  return to_lower(fields[0]) == "token" && (second.starts_with("user") || second == "name");
}

// Nothing but empty columns for a line that holds no token.
Result<std::vector<std::string>> token_columns(std::string_view line) {
  auto refuse = [](std::string why) { return failure(400, "BadRequest", std::move(why)); };
  if (line.find_first_not_of(", \t\r") == line.npos || line == "sep=,") return std::vector<std::string>(3);
  const std::string_view first = line.substr(0, line.find(','));
  for (const auto& [separator, name] : {std::pair(';', "semicolons"), std::pair('\t', "tabs")}) {
    if (std::ranges::count(first, separator) >= 2)
      return refuse(fmt::format("has {} between its columns, not commas", name));
  }
  auto fields = csv_fields(line);
  if (!fields) return refuse("quotes must enclose a whole column");
  if (fields->size() < 3) return refuse("must have at least 3 columns (token, user name, user uid)");
  for (auto& field : *fields) {
    field = std::string(trim(field));
    if (const auto* edge = find_invisible_edge(field))
      return refuse(fmt::format("a column has {} at its edge", edge->name));
  }
  return std::move(*fields);
}

class ListedTokens final : public TokenAuthenticator {
 public:
  explicit ListedTokens(const StaticTokens& tokens) {
    for (const auto& [token, user] : tokens) users_[crypto::sha256(token)] = user;
  }

  Identification check(std::string_view token, const Audiences&) override {
    const auto listed = users_.find(crypto::sha256(token));
    if (listed == users_.end()) return {};
    auto found = Identification::of(listed->second);
    found.still_holds = [] { return true; };
    return found;
  }

 private:
  StaticTokens users_;  // by the hash of the token, so that the time of a lookup says nothing about the tokens
};

}  // namespace

TokenAuthenticatorPtr make_static_tokens(const StaticTokens& tokens) {
  return std::make_shared<ListedTokens>(tokens);
}

Result<StaticTokens> parse_token_file(std::string_view text, const std::string& name) {
  if (auto valid = check_utf8(text, name); !valid) return failure(valid.error());
  StaticTokens tokens;
  int number = 0;
  for (auto line : split(text, '\n')) {
    ++number;
    if (line.ends_with('\r')) line.remove_suffix(1);
    const auto fields = token_columns(line);
    if (!fields) return failure(400, "BadRequest", fmt::format("{}:{}: {}", name, number, fields.error().message()));
    if (fields->front().empty() || (tokens.empty() && are_column_headings(*fields))) continue;
    User user{.name = (*fields)[1], .uid = (*fields)[2]};
    if (fields->size() > 3 && !(*fields)[3].empty()) {
      for (auto group : split((*fields)[3], ',')) user.groups.emplace_back(trim(group));
    }
    tokens[fields->front()] = std::move(user);
  }
  return tokens;
}

}  // namespace kubeloop::apiserver
