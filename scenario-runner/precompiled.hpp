// The precompiled header of everything that runs scenarios. No file may rely on it: each file includes what it uses.
#pragma once
#include "clusters/precompiled.hpp"
#include "libs/base/command_line.hpp"
#include "scenario-runner/diagnosis/diagnosis.hpp"
#include "scenario-runner/language/fields.hpp"
#include "scenario-runner/language/lint.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/scenario.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "scenario-runner/steps/engine.hpp"
#include "scenario-runner/views/report/formats.hpp"
#include "scenario-runner/views/report/run_report.hpp"
#include "scenario-runner/views/story/story.hpp"

#ifdef __clang__  // g++ would instantiate these templates again in every unit
namespace kubeloop::precompiled {

// Never called. The templates that it uses are instantiated once, here, instead of in every unit.
inline void use_scenarios() {
  use_copies<simulator::Step, simulator::Scenario, simulator::RunReport, simulator::VirtualRunOptions>();
}

}  // namespace kubeloop::precompiled
#endif
