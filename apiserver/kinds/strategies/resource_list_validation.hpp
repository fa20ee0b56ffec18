// Validates the names and amounts of resources, such as cpu: 500m, for containers, nodes, ResourceQuotas and
// LimitRanges. Pure. Source: validateResourceName and related functions in k8s.io/kubernetes/pkg/apis/core/validation.
#pragma once
#include <string>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/quantity.hpp"

namespace kubeloop::apiserver {

void validate_resource_name(const std::string& name, const std::string& path, FieldErrors& errors);
void validate_container_resource_name(const std::string& name, const std::string& path, FieldErrors& errors);
void validate_quota_resource_name(const std::string& name, const std::string& path, FieldErrors& errors);
// The amount must not be negative. For resources that cannot be divided, such as pods, it must be an integer.
void validate_resource_amount(const std::string& name, const Json& amount, const std::string& path,
                              FieldErrors& errors);

// Parses a quantity in a list of resources; 0 when it is not a quantity.
api::Quantity amount_of(const Json& value);

}  // namespace kubeloop::apiserver
