// The program apiserver under test: starts and stops it, and tells its CPU time and memory.
#pragma once
#include <cstdint>
#include <memory>
#include <string>

#include "clusters/launcher/process.hpp"
#include "libs/http/socket_stream.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::fuzz {

enum class Setting {
  kMemory,  // a store in memory, plain HTTP, no authentication
  kSqlite,  // a store on disk, TLS, an administrator's certificate
};

class ServerProcess {
 public:
  ServerProcess(std::string program, Setting setting) : program_(std::move(program)), setting_(setting) {}
  ~ServerProcess();  // kills it
  ServerProcess(const ServerProcess&) = delete;

  // Starts the server and waits until it listens; after stop() a second time, with the same store. Returns what went
  // wrong, or "".
  awaitable<std::string> start(const Env& env);
  // Sends SIGTERM. Returns what went wrong, or "" when the server has ended with exit code 0 in time.
  awaitable<std::string> stop(const Env& env);

  bool is_alive() const { return simulator::is_alive(process_); }
  Duration cpu_time() const;
  std::size_t memory_bytes() const;  // resident
  std::string log() const { return tests::read_text(log_path()); }
  // A new connection; plain, or with TLS and the certificate of an administrator, if the server expects that.
  std::unique_ptr<http::ByteStream> connect(const Env& env, bool is_plain = false) const;

 private:
  std::string log_path() const { return folder_.path() + "/log"; }
  std::string file(const std::string& name, const std::string& text) const;
  std::string make_certificates(const Env& env);

  std::string program_;
  Setting setting_;
  tests::TemporaryFolder folder_;
  simulator::ProcessId process_;
  std::uint16_t port_ = 0;
  http::TlsContext tls_;
};

}  // namespace kubeloop::fuzz
