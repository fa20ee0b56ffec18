// Cost against size, as SVG. It has a background of its own, so that it reads the same on light and dark pages.
package main

import (
	"fmt"
	"html"
	"math"
	"strings"
)

const (
	panelWidth, plotHeight = 420, 350
	areaLeft, areaRight    = 75, 395 // within a panel
	areaTop, areaBottom    = 45, 255
	areaInset              = 25 // between the ends of an axis and the outermost sizes
)

// The curves differ in their dashes too, for readers who cannot tell the colours apart.
var strokes = []struct{ colour, dashes string }{
	{"#0b62b5", "none"}, {"#c4500a", "7 4"}, {"#1a7f37", "2 3"}, {"#8250df", "9 3 2 3"},
}

// An axis has ascending ticks, and reaches from the first of them to the last.
type axis struct {
	ticks         []float64
	isLogarithmic bool
}

// share is 0 at the first tick, and 1 at the last.
func (a axis) share(value float64) float64 {
	low, high := a.ticks[0], a.ticks[len(a.ticks)-1]
	switch {
	case low == high:
		return 0.5
	case a.isLogarithmic:
		return math.Log(value/low) / math.Log(high/low)
	}
	return (value - low) / (high - low)
}

func linearAxis(most float64) axis {
	step := math.Pow(10, math.Floor(math.Log10(most/5)))
	for _, factor := range []float64{2, 2.5, 2} { // 1, 2, 5, 10
		if most/step > 5 {
			step *= factor
		}
	}
	ticks := []float64{0}
	for ticks[len(ticks)-1] < most {
		ticks = append(ticks, float64(len(ticks))*step)
	}
	return axis{ticks, false}
}

func logarithmicAxis(least, most float64) axis {
	ticks := []float64{math.Pow(10, math.Floor(math.Log10(least)))}
	for ticks[len(ticks)-1] < most {
		ticks = append(ticks, ticks[len(ticks)-1]*10)
	}
	return axis{ticks, true}
}

type drawing struct{ strings.Builder }

func (d *drawing) add(format string, values ...any) { fmt.Fprintf(d, format+"\n", values...) }

func (d *drawing) text(x, y float64, anchor, text string) {
	d.add(`<text x="%.1f" y="%.1f" text-anchor="%s">%s</text>`, x, y, anchor, html.EscapeString(text))
}

func (d *drawing) line(number int, points string) {
	stroke := strokes[number%len(strokes)]
	d.add(`<polyline points="%s" fill="none" stroke="%s" stroke-width="2" stroke-dasharray="%s"/>`,
		points, stroke.colour, stroke.dashes)
}

func plot(all []curve) string {
	var d drawing
	d.add(`<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %[1]d %[2]d" role="img" `+
		`font-family="sans-serif" font-size="13" fill="#1f2328">`, 2*panelWidth, plotHeight)
	d.add(`<title>CPU for each pod, and peak memory, against the size of the cluster</title>`)
	d.add(`<rect width="100%%" height="100%%" rx="6" fill="#ffffff"/>`)
	d.panel(0, "CPU for each pod", cpu, all)
	d.panel(panelWidth, "Peak memory of all processes (logarithmic)", peak, all)
	for number, one := range all {
		x := areaLeft + 190*number
		d.line(number, fmt.Sprintf("%d,%d %d,%[2]d", x, plotHeight-20, x+30))
		d.text(float64(x+36), plotHeight-16, "start", one.title)
	}
	d.add(`</svg>`)
	return d.String()
}

func (d *drawing) panel(left float64, title, measure string, all []curve) {
	var samples series
	for _, one := range all {
		for _, point := range one.points {
			samples = append(samples, point...)
		}
	}
	sizes := groups(samples, func(s sample) string { return commas(s.Size.Pods) })
	across := axis{isLogarithmic: true}
	for _, its := range sizes {
		across.ticks = sorted(append(across.ticks, float64(its[0].Size.Pods)))
	}
	values := spreadOf(samples.values(measure))
	up := linearAxis(values.most)
	if measure == peak {
		up = logarithmicAxis(values.least, values.most)
	}
	x := func(of *size) float64 {
		return left + areaLeft + areaInset + across.share(float64(of.Pods))*(areaRight-areaLeft-2*areaInset)
	}
	y := func(value float64) float64 { return areaBottom - up.share(value)*(areaBottom-areaTop) }

	d.text(left+areaLeft, 26, "start", title)
	for _, tick := range up.ticks {
		d.add(`<path d="M%.1f %.1f h%d" stroke="#d0d7de"/>`, left+areaLeft, y(tick), areaRight-areaLeft)
		d.text(left+areaLeft-8, y(tick)+4, "end", tickText(tick, measure))
	}
	d.text(left+areaLeft-8, areaBottom+22, "end", "pods")
	d.text(left+areaLeft-8, areaBottom+39, "end", "nodes")
	for _, its := range sizes {
		d.text(x(its[0].Size), areaBottom+22, "middle", commas(its[0].Size.Pods))
		d.text(x(its[0].Size), areaBottom+39, "middle", commas(its[0].Size.Nodes))
	}
	for number, one := range all {
		var points []string
		colour := strokes[number%len(strokes)].colour
		for _, point := range one.points { // a dot at the median, on a bar from the least to the most
			at, s := x(point[0].Size), spreadOf(point.values(measure))
			points = append(points, fmt.Sprintf("%.1f,%.1f", at, y(s.median)))
			d.add(`<path d="M%.1f %.1f V%.1f" stroke="%s"/>`, at, y(s.least), y(s.most), colour)
			d.add(`<circle cx="%.1f" cy="%.1f" r="3.5" fill="%s"/>`, at, y(s.median), colour)
		}
		d.line(number, strings.Join(points, " "))
	}
}

func tickText(value float64, measure string) string {
	switch {
	case measure == cpu:
		return fmt.Sprintf("%.4g ms", value*1e3)
	case value >= 1e9:
		return fmt.Sprintf("%.4g GB", value/1e9)
	}
	return fmt.Sprintf("%.4g MB", value/1e6)
}
