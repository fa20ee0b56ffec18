// Reads the files that the flags of an API server name, and turns them into what its store, its hub and its listener
// need. The same for the program and for an API server in virtual time. Each error is one line for the user.
#pragma once
#include <optional>

#include "apiserver/server/server_program.hpp"
#include "apiserver/storage/encryption.hpp"
#include "libs/http/tls.hpp"

namespace kubeloop::apiserver {

// Without --encryption-provider-config it has no entries.
Result<EncryptionConfiguration> read_encryption_file(const ServerProgramOptions& options);
// `options.hub` with authentication, authorization, admission and auditing. `env` must outlive the result.
Result<HubOptions> open_hub_options(const ServerProgramOptions& options, const Env& env);
// Gives a hub that has not started the kinds and fields that the flags choose.
void apply_schema_flags(const ServerProgramOptions& options, Hub& hub);
// In node mode, a changed image can bring an older release onto the data of a newer one. Fails if that would lose
// fields or kinds. Call it before the hub starts; the arguments must outlive the call.
awaitable<Result<void>> check_store_fits_release(const Env& env, Store& store, const ServerProgramOptions& options);
// Nothing for a server that speaks plain HTTP.
Result<std::optional<http::ServerTls>> read_server_tls(const ServerProgramOptions& options, WallTime now);

}  // namespace kubeloop::apiserver
