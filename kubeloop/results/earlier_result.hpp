// Tells by its first bytes whether a file is a result that kubeloop has written. Such a file may be replaced wherever
// it lies, even in the directory that the command checks. Pure.
#pragma once
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace kubeloop::cli {

enum class ResultKind : std::uint8_t { kReport, kRecording, kShrunkScenario, kLabArchive, kSnapshot };

inline constexpr std::size_t kTellingBytes = 512;  // begins_like_result() needs no more

bool begins_like_result(std::string_view bytes, ResultKind kind);
// "a report"
std::string_view name_of_result(ResultKind kind);

}  // namespace kubeloop::cli
