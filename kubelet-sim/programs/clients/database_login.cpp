// Writes and reads the lines of a login. Their words are in base64, since a password may contain any byte.
#include "kubelet-sim/programs/clients/database_login.hpp"

#include <fmt/format.h>

#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::string_view kLoginMark = "kubeloop-login";
constexpr Duration kLoginTimeout = 200ms;  // well below that of a probe

std::string login_word(std::string_view word) {
  return crypto::base64_decode(word).value_or("");
}

}  // namespace

LoginReply log_in_to_database(Process& process, Connection& connection, const DatabaseLogin& login) {
  using crypto::base64_encode;
  process.write(*connection.out, fmt::format("{} {} {} {} {} {:d}\r\n", kLoginMark, base64_encode(login.user),
                                             base64_encode(login.password), base64_encode(login.database),
                                             base64_encode(login.setting), login.may_change_accounts));
  const std::string line = process.read_line(*connection.in, process.now() + kLoginTimeout).value_or("");
  const auto words = split(trim(line, "\r\n"), ' ');
  LoginReply reply;
  if (words.size() < 2 || words[0] != kLoginMark) return reply;
  const auto kind = leading_number<std::uint8_t>(words[1]);
  if (kind <= static_cast<std::uint8_t>(LoginReply::Kind::kUnknownDatabase))
    reply.kind = static_cast<LoginReply::Kind>(kind);
  if (words.size() > 2) reply.value = login_word(words[2]);
  return reply;
}

std::optional<DatabaseLogin> parse_database_login(std::string_view line) {
  constexpr std::size_t kWords = 6;
  const auto words = split(trim(line, "\r\n"), ' ');
  if (words.size() != kWords || words[0] != kLoginMark) return std::nullopt;
  return DatabaseLogin{login_word(words[1]), login_word(words[2]), login_word(words[3]), login_word(words[4]),
                       words[5] == "1"};
}

std::string login_reply_line(const LoginReply& reply) {
  return fmt::format("{} {}{}\r\n", kLoginMark, static_cast<int>(reply.kind),
                     reply.value ? " " + crypto::base64_encode(*reply.value) : "");
}

}  // namespace kubeloop::kubelet_sim
