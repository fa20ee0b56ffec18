// The functions that Helm adds to Go's templates: most of the library Sprig, and its own.
#pragma once
#include <span>

#include "features/toolbox/helm/rendering.hpp"
#include "features/toolbox/kubectl/go-template/engine.hpp"

namespace kubeloop::kubelet_sim::helm {

using kubectl::go_template::Call;
using kubectl::go_template::Function;
using kubectl::go_template::List;
using kubectl::go_template::Map;
using kubectl::go_template::Value;

class ChartEngine final : public kubectl::go_template::Engine {
 public:
  ChartEngine(Shell& own_shell, const RenderSettings& given);
  const Function* find_function(std::string_view name) const override;
  static ChartEngine& of(const Call& call) { return static_cast<ChartEngine&>(call.engine); }

  Shell& shell;
  const RenderSettings& settings;
};

// Each is in the file of its name.
std::span<const Function> text_functions();
std::span<const Function> data_functions();

// Of any length, unlike replace_all().
std::string replaced(std::string_view text, std::string_view from, std::string_view to);

}  // namespace kubeloop::kubelet_sim::helm
