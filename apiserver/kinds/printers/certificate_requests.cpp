// Makes the row that `kubectl get` shows for a CertificateSigningRequest: who wants what, and whether it is approved.
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/table.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

constexpr std::array<TableColumn, 6> kCertificateRequestColumns{{
    cells::kNameColumn,
    cells::kAgeColumn,
    {"SignerName", "string", "", "Who should sign the certificate.", 0},
    {"Requestor", "string", "", "The user who has created the request.", 0},
    {"RequestedDuration", "string", "", "How long the certificate should be valid.", 0},
    {"Condition", "string", "", "Whether the request is approved, and whether there is a certificate.", 0},
}};

std::string request_state(const json& request) {
  auto has = [&](const char* type) { return !cells::condition(request, type).is_null(); };
  std::string state = has("Denied") ? "Denied" : has("Approved") ? "Approved" : "Pending";
  if (has("Failed")) state += ",Failed";
  if (!cells::text(request, {"status", "certificate"}).empty()) state += ",Issued";
  return state;
}

TableRow print_certificate_request(const json& object, WallTime now) {
  const json& seconds = api::nested(object, {"spec", "expirationSeconds"});
  json row = json::array();
  row.push_back(cells::name(object));
  row.push_back(cells::age(object, now));
  row.push_back(cells::text(object, {"spec", "signerName"}));
  row.push_back(cells::text(object, {"spec", "username"}));
  row.push_back(!seconds.is_number_integer() ? cells::kNone
                                             : api::human_duration(std::chrono::seconds(seconds.get<std::int64_t>())));
  row.push_back(request_state(object));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kCertificateRequestPrinter{kCertificateRequestColumns, &print_certificate_request};

}  // namespace kubeloop::apiserver
