// The learner's terminal: a shell on their simulated machine, which starts again when it ends. What it prints is kept
// for the page. The page's reading has no effect on the shell, so a replay needs no record of it.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "kubelet-sim/kubelet/requests/session.hpp"
#include "libs/base/env.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::playground {

inline constexpr std::size_t kMaxKeptOutput = 256U << 10U;  // bytes; older ones are dropped

class LearnerTerminal {
 public:
  struct Listener {
    std::function<void()> on_prompt;  // a command has probably ended: after whole lines, the cursor stays within one
    std::function<void()> on_edit_request;
  };
  // `env` must outlive this.
  LearnerTerminal(const Env& env, std::shared_ptr<kubelet_sim::Container> system, Listener listener)
      : env_(env), system_(std::move(system)), listener_(std::move(listener)) {}

  // Goes on until it is cancelled.
  awaitable<void> run();

  // What is typed while the shell has too much unread input is dropped, except for Ctrl-C.
  void type(std::string_view keys);
  void resize(int columns, int rows);
  // The file that a program wants to have edited, if any.
  const std::optional<kubelet_sim::EditMessage>& edit_request() const { return edit_request_; }
  // Without a text, the file stays as it is.
  void finish_edit(std::optional<std::string> text);

  void show(const std::string& text);
  std::string take_output() { return std::exchange(output_, ""); }
  // Of all that has been printed.
  std::uint64_t output_hash() const { return output_hash_; }

 private:
  void send_size();

  const Env& env_;
  std::shared_ptr<kubelet_sim::Container> system_;
  Listener listener_;
  bool has_printed_line_ = false;  // since the last prompt
  std::unique_ptr<kubelet_sim::UserSession> session_;
  std::string size_, output_, edit_bytes_;
  std::uint64_t output_hash_ = kFnvStart;
  std::optional<kubelet_sim::EditMessage> edit_request_;
};

}  // namespace kubeloop::playground
