// Divides the server's seats among the priority levels: first by their shares, then by what they have lately asked
// for. Pure. Source: "Dispatching" in Kubernetes' KEP-1040, as k8s.io/apiserver/pkg/util/flowcontrol does it.
#pragma once
#include <vector>

namespace kubeloop::apiserver {

// What a level is due and what it wants, in seats.
struct SeatClaim {
  bool is_exempt = false;
  int nominal = 0;
  int lower = 0;        // what it keeps after lending
  int upper = 0;        // what it may have after borrowing
  int peak_demand = 0;  // in the last period
  double smoothed_demand = 0;
};

// The limit of each level for the next period, in the order of `claims`.
std::vector<int> divide_seats(const std::vector<SeatClaim>& claims);

}  // namespace kubeloop::apiserver
