// The rules of /etc/sudoers: who may run which command as whom. Nobody has a password.
#pragma once
#include <string>
#include <vector>

#include "features/toolbox/console/tools.hpp"

namespace kubeloop::kubelet_sim {

inline constexpr std::string_view kDefaultSudoers =
    "root\tALL=(ALL:ALL) ALL\n%sudo\tALL=(ALL:ALL) ALL\n@includedir /etc/sudoers.d\n";
inline constexpr int kSudoersMode = 0440;
// Each may also begin with NO. sudo prints them in this order.
inline constexpr std::string_view kSudoTags = " SETENV INTERCEPT EXEC PASSWD LOG_INPUT LOG_OUTPUT MAIL FOLLOW ";

class Sudoers {
 public:
  // Reads the rules for this user.
  Sudoers(Shell& shell, const Account& user);
  [[nodiscard]] bool is_empty() const { return grants_.empty(); }
  // The last rule that matches decides. `command` begins with the path of the program.
  [[nodiscard]] bool allows(const Account& target, const Words& command, bool needs_nopasswd = false) const;
  // Those of the user's Defaults that would change how a command runs. None has an effect here.
  [[nodiscard]] Words idle_defaults() const;
  // As `sudo -l` prints them.
  [[nodiscard]] std::string text(const std::string& user, const std::string& host) const;

 private:
  struct Grant {
    std::string targets, tags, command;
  };
  [[nodiscard]] Words expanded(std::string_view list) const;
  [[nodiscard]] bool includes(std::string_view list, const Account& account) const;
  void read_defaults(const std::string& line, const Account& user, const Account& host);
  void read_grants(std::string_view text);

  Shell& shell_;
  std::map<std::string, Words> aliases_;
  std::vector<Grant> grants_;
  Words defaults_, bound_defaults_;  // the latter are for certain commands or target users
};

}  // namespace kubeloop::kubelet_sim
