// The results as text.
package main

import (
	"fmt"
	"math"
	"sort"
	"strconv"
	"strings"
)

func markdown(found results) string {
	var out strings.Builder
	if found.Failure != "" {
		out.WriteString("**Incomplete: a turn failed.**\n\n")
	}
	runs := len(groups(found.Samples, func(s sample) string { return strconv.Itoa(s.Run) }))
	fmt.Fprintf(&out, "- Hardware: %s\n- %s\n", found.Hardware, strings.Join(found.Versions, "\n- "))
	if runs == 1 {
		out.WriteString("- Figures of a single run\n")
	} else {
		fmt.Fprintf(&out, "- Medians of %d runs; in brackets, the least and the most\n", runs)
	}
	compared := series(found.Samples).where(func(s sample) bool { return s.Size == nil })
	out.WriteString(comparison(compared, cpu, "CPU for each"))
	out.WriteString(comparison(compared, pss, "memory (PSS) after"))
	out.WriteString(comparison(compared, p50, "latency, 50th percentile"))
	out.WriteString(comparison(compared, p99, "latency, 99th percentile"))
	out.WriteString(sizesTable(curves(found.Samples)))
	return out.String()
}

// comparison is the table of one measure, with a row for each workload that has it.
func comparison(samples series, measure, title string) string {
	header, others := []string{title, ourName}, []string{}
	for _, its := range groups(samples, func(s sample) string { return s.Side }) {
		if name := its[0].Side; name != ourName {
			header, others = append(header, name, name+" ÷ "+ourName), append(others, name)
		}
	}
	var rows [][]string
	for _, its := range groups(samples, func(s sample) string { return s.Workload }) {
		if len(its.values(measure)) == 0 {
			continue
		}
		ours := its.where(func(s sample) bool { return s.Side == ourName })
		row := []string{its[0].Workload, figureText(ours.values(measure), measure)}
		for _, name := range others {
			theirs := its.where(func(s sample) bool { return s.Side == name })
			row = append(row, figureText(theirs.values(measure), measure), ratioText(ratios(theirs, ours, measure)))
		}
		rows = append(rows, row)
	}
	return table(header, rows)
}

func sizesTable(all []curve) string {
	var rows [][]string
	for _, one := range all {
		var before series
		for _, point := range one.points {
			rows = append(rows, []string{one.title, commas(point[0].Size.Nodes), commas(point[0].Size.Pods),
				figureText(point.values(cpu), cpu), ratioText(ratios(point, before, cpu)),
				figureText(point.values(peak), peak), figureText(point.values(elapsed), elapsed)})
			before = point
		}
	}
	return table([]string{"in", "nodes", "pods", "CPU for each pod", "÷ the size before", "peak memory", "took"}, rows)
}

func table(header []string, rows [][]string) string {
	if len(rows) == 0 {
		return ""
	}
	text := "\n| " + strings.Join(header, " | ") + " |\n|---|" + strings.Repeat("--:|", len(header)-1) + "\n"
	for _, row := range rows {
		text += "| " + strings.Join(row, " | ") + " |\n"
	}
	return text
}

func progressLine(s sample) string {
	var parts []string
	for _, measure := range []string{cpu, p50, p99, pss, peak, elapsed} {
		value, has := s.Figures[measure]
		if !has {
			continue
		}
		var shares []string
		for name, share := range s.Processes[measure] {
			shares = append(shares, name+" "+figureText([]float64{share}, measure))
		}
		sort.Strings(shares)
		part := measure + " " + figureText([]float64{value}, measure)
		if len(shares) > 1 {
			part += " (" + strings.Join(shares, ", ") + ")"
		}
		parts = append(parts, part)
	}
	return s.Workload + ": " + strings.Join(parts, "; ")
}

func figureText(values []float64, measure string) string {
	median := spreadOf(values).median
	switch {
	case (measure == pss || measure == peak) && median >= 1e9:
		return spreadText(values, 1e-9, " GB")
	case measure == pss || measure == peak:
		return spreadText(values, 1e-6, " MB")
	case median >= 1:
		return spreadText(values, 1, " s")
	case median >= 1e-3:
		return spreadText(values, 1e3, " ms")
	}
	return spreadText(values, 1e6, " µs")
}

func ratioText(values []float64) string { return spreadText(values, 1, "") }

func spreadText(values []float64, factor float64, unit string) string {
	if len(values) == 0 {
		return ""
	}
	s := spreadOf(values)
	if len(values) == 1 {
		return digits(s.median*factor) + unit
	}
	return fmt.Sprintf("%s%s (%s–%s)", digits(s.median*factor), unit, digits(s.least*factor), digits(s.most*factor))
}

// digits writes three significant digits, and no exponent.
func digits(value float64) string {
	switch {
	case value >= 99.95 || value == 0:
		return commas(int(math.Round(value)))
	case value >= 9.995:
		return fmt.Sprintf("%.1f", value)
	case value >= 0.1:
		return fmt.Sprintf("%.2f", value)
	}
	return fmt.Sprintf("%.3f", value)
}

func commas(number int) string {
	if number < 1000 {
		return strconv.Itoa(number)
	}
	return fmt.Sprintf("%s,%03d", commas(number/1000), number%1000)
}
