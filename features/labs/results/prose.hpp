// Turns the Markdown of a lab into the elements of a web page. All of the author's text stays text: there are no links,
// no images and no HTML of the author's. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <string>
#include <string_view>

namespace kubeloop::lab {

// An array of strings and of elements, such as {"tag": "ol", "start": 1, "children": [...]}. prose() in lab_details.js
// shows it.
nlohmann::json prose_json(std::string_view markdown);
// The same elements as HTML.
std::string prose_html(std::string_view markdown);

// Escapes text for the content of an element.
std::string html_text(std::string_view text);

}  // namespace kubeloop::lab
