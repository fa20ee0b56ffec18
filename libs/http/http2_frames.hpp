// What the client and the server of HTTP/2 both need around nghttp2, which does no I/O.
#pragma once
#include <nghttp2/nghttp2.h>

#include <cstdint>
#include <string>
#include <string_view>

namespace kubeloop::http {

inline std::string_view text_of_octets(const std::uint8_t* octets, std::size_t size) {
  return {reinterpret_cast<const char*>(octets), size};
}

// Appends the frames that the session wants to send, until `gathered` has `enough` bytes. Returns 0, or an error code
// of nghttp2.
inline int gather_frames(nghttp2_session* session, std::size_t enough, std::string& gathered) {
  while (gathered.size() < enough) {
    const std::uint8_t* frame = nullptr;
    const auto size = nghttp2_session_mem_send(session, &frame);
    if (size <= 0) return static_cast<int>(size);
    gathered += text_of_octets(frame, static_cast<std::size_t>(size));
  }
  return 0;
}

}  // namespace kubeloop::http
