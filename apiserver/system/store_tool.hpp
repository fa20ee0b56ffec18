// The store tool: what the program apiserver does instead of serving when kStoreToolVariable is set. It gives the etcd
// of a kubeadm cluster its data, from the SQLite store in kNodeStoreVariable, whether a hub has that open or not.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/result.hpp"

namespace kubeloop::apiserver {

// Runs one verb, and returns its output. Blocking.
//   revision            prints the newest revision
//   save                prints a snapshot, which begins with "kubeloop snapshot" and keeps encrypted values encrypted
//   status              prints "HASH REVISION KEYS BYTES" of the snapshot on its input, and needs no store
//   restore [REVISION]  fills an empty store from the snapshot on its input. All its revisions are above REVISION and
//                       above the snapshot's, and what is before them counts as compacted. No input means no keys
//   get FROM [END]      prints the key FROM, or those from FROM to before END ("": to the last), as pack() writes them:
//                       the store's revision, then for each the key, its first and last revision, and its value
//   keys FROM [END]     the same with empty values
//   size                prints "REVISION BYTES"
Result<std::string> use_store_tool(const std::string& store, const std::vector<std::string>& arguments,
                                   std::string_view input);

// The same with the environment and the standard streams. An error is one line on stderr. Returns the exit code.
int run_store_tool(int argc, char** argv);

}  // namespace kubeloop::apiserver
