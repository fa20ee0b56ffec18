// One run of the program openssl on a node: its options, its input and output, and its configuration files. Everything
// here throws a kubectl::Refusal when it fails.
#pragma once
#include "features/toolbox/kubeadm/configuration.hpp"
#include "libs/base/crypto/issuing.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

class OpensslRun {
 public:
  // `line` begins with "openssl" and the command. `known` lists its options as "in= noout": "=" takes a value.
  OpensslRun(Shell& in, const Words& line, std::string_view known);

  bool has(std::string_view name) const;
  std::string value(std::string_view name, std::string otherwise = "") const;  // the last one
  std::int64_t number(std::string_view name, std::int64_t otherwise) const;

  // "" and "-" are the input.
  std::string read(const std::string& path) const;
  // The file of -in as PEM. With `-inform der`, it becomes a block of that type.
  std::string read_pem(std::string_view type) const;
  // Add to what goes to the file of -out, or to the output. The second converts it with `-outform der`.
  void put(std::string_view text) { output_ += text; }
  void put_pem(const std::string& pem);
  void finish(int mode = 0644) { write(value("out"), output_, mode); }
  void write(const std::string& path, std::string_view text, int mode) const;

  // Gives up in virtual time, whose runs must not depend on the system's random numbers.
  void need_randomness() const;
  // `kind` and `bits` are as for crypto::make_private_key().
  std::string make_key(const std::string& kind, std::int64_t bits) const;

  Shell& shell;
  crypto::Attributes options;  // in their order, without the dash
  Words operands;

 private:
  std::string output_;
};

// The sections of a configuration file, by name; "" is what stands before the first.
class OpensslConfiguration {
 public:
  explicit OpensslConfiguration(std::string_view text);
  std::string value(const std::string& section, std::string_view name) const;  // "" if there is none
  // A value such as "@alt_names" is replaced by the entries of that section: "DNS:a,IP:10.0.0.1".
  crypto::Attributes entries(const std::string& section) const;

 private:
  std::map<std::string, crypto::Attributes> sections_;
};

// Base64 in lines of 64 characters.
std::string base64_lines(std::string_view bytes);

// The commands that make and show certificates and requests (openssl_certificates.cpp). They return the exit code.
int run_openssl_x509(OpensslRun& run);
int run_openssl_req(OpensslRun& run);
int run_openssl_verify(OpensslRun& run);
int run_openssl_client(OpensslRun& run);  // openssl_client.cpp

}  // namespace kubeloop::kubelet_sim::kubeadm
