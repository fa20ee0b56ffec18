// Suggestions for errors in scenario files: the known word nearest to a misspelled one, and the corrected form of a
// value, such as "30s" for the duration 30. Pure; "" means that there is no good guess.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "clusters/spec/definitions.hpp"

namespace kubeloop::simulator {

// The known word that differs from `word` only in case and separators, or in at most every third letter (two exchanged
// neighbours count as one difference). Of equally near words the first.
std::string did_you_mean(std::string_view word, const std::vector<std::string>& known);
std::string did_you_mean(std::string_view word, const std::set<std::string>& known);

// How many letters to insert, remove, replace or exchange with their neighbour to turn `a` into `b`. Words of more than
// 64 letters count as completely different.
int edit_distance(std::string_view a, std::string_view b);

std::string suggest_duration(const nlohmann::json& value);  // 30 -> 30s, "5 min" -> 5m
std::string suggest_integer(const nlohmann::json& value);   // "3" -> 3, 3.0 -> 3
std::string suggest_boolean(const nlohmann::json& value);   // "yes" -> true
std::string suggest_object(const std::string& text);        // pods.web -> pod/default/web
// pdo -> pod; always the singular
std::string suggest_kind(const std::string& word, const Definitions& definitions = {});

}  // namespace kubeloop::simulator
