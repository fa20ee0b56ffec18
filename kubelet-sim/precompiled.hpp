// The precompiled header of the simulated nodes and of the programs that run on them. No file may rely on it: each file
// includes what it uses.
#pragma once
#include "kubelet-sim/kubelet_sim.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/kubeconfig.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/base/text.hpp"
#include "libs/client/precompiled.hpp"
#include "libs/http/url.hpp"
#include "libs/os/images/catalogue.hpp"
#include "libs/os/shell/shell.hpp"
