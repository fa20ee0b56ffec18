// The ways in which an IP address or network can be written. Older fields of the API accept leading zeros and other
// unusual forms, with a warning; newer ones accept only the canonical form. Pure. Source: apimachinery
// util/validation/ip.go.
#pragma once
#include <string>
#include <string_view>

#include "libs/api/names.hpp"

namespace kubeloop::api {

// An IPv4 address or network without the leading zeros of its numbers, so that parse_ip() reads it.
std::string without_leading_zeros(std::string_view text);

// The errors for an address or network that programs read in different ways; none for a text that is neither.
Messages check_unambiguous_ip(std::string_view text);
Messages check_unambiguous_cidr(std::string_view text);

// The errors for a text that is no address or network, or not in canonical form.
Messages check_canonical_ip(std::string_view text);
Messages check_canonical_cidr(std::string_view text);

// The warnings for an address or network that is not in canonical form; none for a text that is neither.
Messages warn_of_ip(std::string_view text);
Messages warn_of_cidr(std::string_view text);
// The same where new ambiguous values are refused already.
Messages warn_strictly_of_ip(std::string_view text);
Messages warn_strictly_of_cidr(std::string_view text);

}  // namespace kubeloop::api
