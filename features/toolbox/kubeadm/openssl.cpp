// The program openssl: the list of its commands, and those for keys, digests and random bytes.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/kubeadm/node_programs.hpp"
#include "features/toolbox/kubeadm/openssl_run.hpp"
#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/crypto/checksum.hpp"
#include "libs/base/crypto/describing.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr std::int64_t kMostRandomBytes = 1 << 20;

struct OpensslDigest {
  std::string_view option, label;
  crypto::Checksum kind;
};
constexpr OpensslDigest kOpensslDigests[] = {{"sha256", "SHA2-256", crypto::Checksum::kSha256},
                                             {"sha512", "SHA2-512", crypto::Checksum::kSha512},
                                             {"sha384", "SHA2-384", crypto::Checksum::kSha384},
                                             {"sha1", "SHA1", crypto::Checksum::kSha1},
                                             {"md5", "MD5", crypto::Checksum::kMd5}};

int write_private_key(OpensslRun& run, const std::string& pem, bool is_traditional) {
  run.put_pem(is_traditional ? value_or_give_up(crypto::in_traditional_format(pem)) : pem);
  run.finish(0600);
  return 0;
}

int openssl_genrsa(OpensslRun& run) {
  const std::string key = run.make_key("RSA", run.operands.empty() ? 2048 : whole_number(run.operands[0]));
  return write_private_key(run, key, run.has("traditional"));
}

int openssl_ecparam(OpensslRun& run) {
  if (!run.has("genkey") || !run.has("name")) give_up("kubeloop: ecparam is simulated only with -name CURVE -genkey");
  return write_private_key(run, run.make_key(run.value("name"), 0), true);
}

int openssl_genpkey(OpensslRun& run) {
  const std::string algorithm = to_lower(run.value("algorithm"));
  std::string setting = algorithm == "rsa" ? "2048" : "P-256";
  for (const auto& [name, value] : run.options) {
    if (name != "pkeyopt") continue;
    if (!value.starts_with("rsa_keygen_bits:") && !value.starts_with("ec_paramgen_curve:"))
      give_up("kubeloop: -pkeyopt " + value + " is not simulated");
    setting = value.substr(value.find(':') + 1);
  }
  if (algorithm != "rsa" && algorithm != "ec" && algorithm != "ed25519")
    give_up("genpkey: -algorithm must be RSA, EC or ED25519");
  const std::string kind = algorithm == "rsa" ? "RSA" : algorithm == "ec" ? setting : "ED25519";
  return write_private_key(run, run.make_key(kind, whole_number(setting)), false);
}

// rsa, ec and pkey all take any kind of key.
int openssl_pkey(OpensslRun& run) {
  const bool is_public = run.has("pubin");
  const std::string pem = run.read_pem(is_public ? "PUBLIC KEY" : "PRIVATE KEY");
  if (!pem.contains(is_public ? "PUBLIC KEY-----" : "PRIVATE KEY-----") || !crypto::public_key_der(pem))
    give_up(fmt::format("Could not read {} key from {}", is_public ? "public" : "private", run.value("in", "<stdin>")));
  for (const char* part : {"text", "modulus"}) {
    if (run.has(part)) run.put(value_or_give_up(crypto::key_part(pem, part)));
  }
  const bool writes_public = is_public || run.has("pubout");
  if (!run.has("noout") && !writes_public)
    return write_private_key(run, value_or_give_up(crypto::key_part(pem, "")), run.has("traditional"));
  if (!run.has("noout")) run.put_pem(value_or_give_up(crypto::public_key_pem(pem)));
  run.finish();
  return 0;
}

int openssl_dgst(OpensslRun& run) {
  OpensslDigest digest = kOpensslDigests[0];
  for (const auto& known : kOpensslDigests) {
    if (run.has(known.option)) digest = known;
  }
  for (const auto& path : run.operands.empty() ? Words{"-"} : run.operands) {
    std::string bytes = run.read(path);
    const std::string digits = crypto::checksum_hex(digest.kind, [&] { return std::exchange(bytes, ""); });
    const std::string name = path == "-" ? "stdin" : path;
    if (!run.has("binary")) {
      run.put(run.has("r") ? fmt::format("{} *{}\n", digits, name)
                           : fmt::format("{}({})= {}\n", digest.label, name, digits));
      continue;
    }
    for (std::size_t i = 0; i < digits.size(); i += 2)
      run.put(std::string(1, static_cast<char>(std::stoi(digits.substr(i, 2), nullptr, 16))));
  }
  run.finish();
  return 0;
}

int openssl_rand(OpensslRun& run) {
  const std::int64_t count = run.operands.size() == 1 ? whole_number(run.operands[0]) : 0;
  if (count <= 0 || count > kMostRandomBytes)
    give_up(fmt::format("rand: give a number of bytes, at most {}", kMostRandomBytes));
  run.need_randomness();
  const std::string bytes = crypto::random_bytes(static_cast<std::size_t>(count));
  run.shell.scan(bytes.size() * 10);
  if (run.has("hex")) {
    for (const char byte : bytes) run.put(fmt::format("{:02x}", static_cast<unsigned char>(byte)));
    run.put("\n");
  } else {
    run.put(run.has("base64") ? base64_lines(bytes) : bytes);
  }
  run.finish();
  return 0;
}

int openssl_base64(OpensslRun& run) {
  const std::string bytes = run.read(run.value("in"));
  if (run.has("d")) {
    run.put(value_or_give_up(crypto::base64_decode(bytes), "error reading input file: "));
  } else {
    run.put(run.has("A") ? crypto::base64_encode(bytes) : base64_lines(bytes));
  }
  run.finish();
  return 0;
}

int openssl_version(OpensslRun& run) {
  run.shell.print("OpenSSL 3.0.17 (simulated by kubeloop)\n");
  return 0;
}

struct OpensslCommand {
  std::string_view names;
  int (*run)(OpensslRun&);
  std::string_view options;
};

constexpr std::string_view kWithOperands = "dgst genrsa rand s_client verify";
constexpr OpensslCommand kOpensslCommands[] = {
    {"base64", openssl_base64, "in= out= d e A"},
    {"dgst md5 sha1 sha256 sha384 sha512", openssl_dgst, "out= hex binary r md5 sha1 sha256 sha384 sha512"},
    {"ecparam", openssl_ecparam, "out= outform= name= genkey noout"},
    {"genpkey", openssl_genpkey, "out= outform= algorithm= pkeyopt= quiet"},
    {"genrsa", openssl_genrsa, "out= traditional"},
    {"pkey rsa ec", openssl_pkey, "in= inform= out= outform= pubin pubout noout text modulus traditional"},
    {"rand", openssl_rand, "out= hex base64"},
    {"req", run_openssl_req,
     "in= inform= out= outform= new newkey= pkeyopt= key= keyout= nodes noenc subj= addext= config= extensions= "
     "reqexts= x509 CA= CAkey= days= not_before= not_after= set_serial= sha256 batch noout text subject pubkey modulus "
     "verify nameopt="},
    {"s_client", run_openssl_client,
     "connect= servername= tls1 tls1_1 tls1_2 tls1_3 no_tls1_2 no_tls1_3 cipher= CAfile= showcerts brief"},
    {"verify", run_openssl_verify, "CAfile= untrusted= verbose"},
    {"version", openssl_version, "a"},
    {"x509", run_openssl_x509,
     "in= inform= out= outform= noout text subject issuer serial dates startdate enddate ext= pubkey modulus hash "
     "fingerprint md5 sha1 sha256 sha384 sha512 checkend= req CA= CAkey= CAcreateserial CAserial= key= signkey= days= "
     "not_before= not_after= set_serial= extfile= extensions= copy_extensions= nameopt="},
};

}  // namespace

int run_openssl(Machine&, Shell& shell, const Words& line) {
  const std::string wanted = line.size() > 1 ? line[1] : "help";
  Words all;
  for (const auto& command : kOpensslCommands) {
    all.emplace_back(command.names);
    if (std::ranges::count(split(command.names, ' '), wanted) == 0) continue;
    if (has_word(line, "-help") && line.size() == 3) return shell.fail(fmt::format("Options: {}", command.options), 0);
    int code = 0;
    const auto refusal = kubectl::refusal_of([&] {
      OpensslRun run(shell, line, command.options);
      run.options.emplace_back(command.run == openssl_dgst ? wanted : "", "");  // `openssl sha256` is `dgst -sha256`
      const bool takes_operands = std::ranges::count(split(kWithOperands, ' '), split(command.names, ' ')[0]) > 0;
      if (!takes_operands && !run.operands.empty())
        give_up(fmt::format("{}: Extra option: {:?}", wanted, run.operands[0]));
      code = command.run(run);
    });
    return refusal ? shell.fail(refusal->message) : code;
  }
  const std::string commands = fmt::format("Simulated commands: {}", fmt::join(all, " "));
  if (wanted == "help") return shell.fail(commands, 0);
  return shell.fail(fmt::format("Invalid command '{}', or one that is not simulated.\n{}", wanted, commands));
}

}  // namespace kubeloop::kubelet_sim::kubeadm
