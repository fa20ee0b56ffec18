// What somebody sees who runs a command in a container (kubectl exec), or attaches to the one that runs there. Takes
// what they type, and gives what the process prints. Knows no connection, and never waits.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "kubelet-sim/kubelet/requests/channels.hpp"
#include "libs/os/kernel/container.hpp"
#include "libs/os/terminal/user_terminal.hpp"

namespace kubeloop::kubelet_sim {

class UserSession {
 public:
  struct Output {
    std::string printed, errors;
    std::string edit_request;  // only after all that was printed before it
    bool empty() const { return printed.empty() && errors.empty() && edit_request.empty(); }
  };

  // Starts the command. If the session is destroyed while that runs, it is killed with all that it has started.
  static std::unique_ptr<UserSession> exec(std::shared_ptr<Container> container, const Words& line,
                                           const ChannelRequest& wanted);
  // `closes_input`: the container's input ends with this session (stdinOnce).
  static std::unique_ptr<UserSession> attach(std::shared_ptr<Container> container, const ChannelRequest& wanted,
                                             bool closes_input);
  ~UserSession();

  void receive(std::string_view input);
  // What the client sends on Channel::kSize and Channel::kEdit. Only a console heeds it.
  void receive_about_terminal(Channel channel, std::string_view bytes);
  // This ends an attached session if the container's input stays open, as in containerd.
  void end_input();
  // The process has not read what it got: the client must wait.
  bool is_full() const;
  // The next piece, of bounded size; empty if there is none now.
  Output take_output();
  // Once the process or the session has ended: the Status for the client, as JSON. Output may be left.
  std::optional<std::string> final_status() const;
  // Wakes `waiter` when one of the three may have another result.
  void watch(const std::shared_ptr<Waiter>& waiter);

 private:
  UserSession(std::shared_ptr<Container> container, bool has_terminal)
      : container_(std::move(container)), has_terminal_(has_terminal) {}

  std::shared_ptr<Container> container_;
  bool has_terminal_;
  bool is_attached_ = false, closes_input_ = false, has_detached_ = false;
  ProcessPointer process_;  // null: it could not be started
  std::string start_error_;
  StreamPointer input_, output_, errors_;
  std::size_t log_position_ = 0;  // of an attached session, which reads the container's log
  Terminal terminal_;
  std::string echo_;
  std::shared_ptr<UserTerminal> console_;  // of `kubeloop ssh`, in place of `input_` and `terminal_`
};

// The upgraded connection that carries a session (exec_stream.cpp).
std::unique_ptr<http::Duplex> exec_stream(const Env& env, std::unique_ptr<Channels> channels,
                                          std::unique_ptr<UserSession> session);

}  // namespace kubeloop::kubelet_sim
