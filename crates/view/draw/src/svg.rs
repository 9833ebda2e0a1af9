//! Writes shapes as SVG. An exported file uses CSS only for its font, because slide and drawing programs support only
//! part of it.

use crate::{Ink, Outline, Paint, Shape, Theme, px, text_at, ungrouped};
use base64::prelude::{BASE64_STANDARD, Engine};
use std::fmt::Write;

/// A static picture: a list of shapes, from back to front.
#[derive(Debug, Clone, PartialEq)]
pub struct StaticPicture {
    /// The width and height of the picture, in pixels.
    pub size: (f64, f64),
    /// The shapes in drawing order, from back to front.
    pub shapes: Vec<Shape>,
    /// A text description of the picture, written to the SVG's `<desc>`.
    pub description: String,
}

impl StaticPicture {
    /// Returns this picture with a line of text below it.
    #[must_use]
    pub fn with_caption(mut self, text: &str) -> Self {
        const HEIGHT: f64 = 36.0;
        let label = text_at(12.0, self.size.1 + HEIGHT / 2.0, 15.0, text).strong();
        let size = (15.0 * (self.size.0 - 24.0) / label.width()).clamp(10.0, 15.0);
        self.shapes
            .push(Ink::Text.text(label.size(size).fit(self.size.0 - 16.0)));
        self.size.1 += HEIGHT;
        self
    }
}

/// A complete SVG file with these pictures side by side. With `woff2`, the file has the page's font in it.
pub fn svg_file(pictures: &[StaticPicture], theme: Theme, woff2: Option<&[u8]>) -> String {
    let sizes = || pictures.iter().map(|picture| picture.size);
    let width = px(sizes().map(|(width, _)| width).sum());
    let height = px(sizes().map(|(_, height)| height).fold(0.0, f64::max));
    let descriptions: Vec<&str> = pictures.iter().map(|picture| &*picture.description).collect();
    let font = escaped(theme.value("--sans"));
    let paper = theme.value(Ink::Paper.token());
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
         viewBox=\"0 0 {width} {height}\" role=\"img\" font-family=\"{font}\" stroke-linecap=\"round\" \
         stroke-linejoin=\"round\" text-rendering=\"geometricPrecision\">\n\
         <desc>{}</desc>\n<rect width=\"{width}\" height=\"{height}\" fill=\"{paper}\"/>\n",
        escaped(&descriptions.join(" "))
    );
    if let Some(woff2) = woff2 {
        let source = format!("url(\"data:font/woff2;base64,{}\")", BASE64_STANDARD.encode(woff2));
        let _ = writeln!(
            svg,
            "<style>@font-face{{font-family:Inter;font-weight:100 900;src:{source}}}</style>"
        );
    }
    let mut left = 0.0;
    for picture in pictures {
        let elements = svg_elements(&picture.shapes, Some(theme));
        let _ = writeln!(svg, "<g transform=\"translate({})\">{elements}</g>", px(left));
        let (picture_width, _) = picture.size;
        left += picture_width;
    }
    svg + "</svg>\n"
}

/// Returns the SVG elements for `shapes`. Without a `theme`, colours are CSS variables that the page resolves.
pub fn svg_elements(shapes: &[Shape], theme: Option<Theme>) -> String {
    let mut writer = Writer {
        svg: String::new(),
        theme,
    };
    ungrouped(shapes).iter().for_each(|shape| writer.shape(shape));
    writer.svg
}

struct Writer {
    svg: String,
    theme: Option<Theme>,
}

impl Writer {
    /// Appends the SVG element for `shape`. A group writes nothing: the caller has already replaced it by its shapes.
    fn shape(&mut self, shape: &Shape) {
        match shape {
            Shape::Painted(Outline::Path(path), _) if path.is_empty() => {}
            Shape::Painted(outline, paint) => self.outline(outline, paint),
            Shape::Text(label) => {
                self.svg += "<text";
                self.lengths(&[("x", label.at.x), ("y", label.at.y), ("font-size", label.size)]);
                self.attribute("text-anchor", label.align.anchor());
                self.attribute("font-weight", label.strong.then_some("600"));
                if label.mono {
                    self.styled("font-family", "--mono");
                }
                self.styled("fill", label.ink.token());
                let _ = write!(self.svg, ">{}</text>", escaped(&label.text));
            }
            Shape::Group(_) => {}
        }
    }

    /// Appends the SVG element for `outline`, filled and stroked with `paint`.
    fn outline(&mut self, outline: &Outline, paint: &Paint) {
        match outline {
            Outline::Rect(rect, corner) => {
                self.svg += "<rect";
                self.lengths(&[
                    ("x", rect.x),
                    ("y", rect.y),
                    ("width", rect.w),
                    ("height", rect.h),
                    ("rx", *corner),
                ]);
            }
            Outline::Circle(centre, radius) => {
                self.svg += "<circle";
                self.lengths(&[("cx", centre.x), ("cy", centre.y), ("r", *radius)]);
            }
            Outline::Path(d) => {
                self.svg += "<path";
                self.attribute("d", Some(&d.to_svg()));
            }
        }
        match paint.fill {
            Some(ink) => self.styled("fill", ink.token()),
            None => self.attribute("fill", Some("none")),
        }
        if let Some((ink, width)) = paint.stroke {
            self.styled("stroke", ink.token());
            self.lengths(&[("stroke-width", width)]);
        }
        self.attribute("stroke-dasharray", paint.dash_array().as_deref());
        self.attribute("stroke-linecap", paint.is_flat.then_some("butt"));
        self.attribute("opacity", paint.opacity_text().as_deref());
        self.svg += "/>";
    }

    fn lengths(&mut self, lengths: &[(&str, f64)]) {
        for (name, value) in lengths {
            self.attribute(name, Some(&px(*value)));
        }
    }

    fn styled(&mut self, name: &str, token: &str) {
        let value = self.theme.map(|theme| escaped(theme.value(token)));
        self.attribute(name, Some(&value.unwrap_or_else(|| format!("var({token})"))));
    }

    fn attribute(&mut self, name: &str, value: Option<&str>) {
        if let Some(value) = value {
            let _ = write!(self.svg, " {name}=\"{value}\"");
        }
    }
}

/// Escapes text for XML or HTML content or a double-quoted attribute. Control characters become spaces, because XML
/// cannot represent most of them.
pub fn escaped(text: &str) -> String {
    let text = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    let is_forbidden = |letter: char| letter.is_control() || matches!(letter, '\u{fffe}' | '\u{ffff}');
    text.replace('"', "&quot;").replace(is_forbidden, " ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Rect, text_on_baseline};

    fn picture() -> StaticPicture {
        StaticPicture {
            size: (100.0, 40.0),
            shapes: vec![
                Ink::Bad
                    .stroke(1.5)
                    .dashed()
                    .rect(Rect::new(1.0, 2.04, 30.0, 20.0), 4.0),
                Ink::Soft.text(text_on_baseline(5.0, 15.0, 12.0, "a < b & \"c\"\u{7}").strong()),
            ],
            description: "R&D".to_owned(),
        }
    }

    #[test]
    fn a_page_gets_its_own_colours() {
        assert_eq!(
            svg_elements(&picture().shapes, None),
            "<rect x=\"1\" y=\"2\" width=\"30\" height=\"20\" rx=\"4\" fill=\"none\" stroke=\"var(--bad)\" \
             stroke-width=\"1.5\" stroke-dasharray=\"3 5\"/><text x=\"5\" y=\"15\" font-size=\"12\" \
             font-weight=\"600\" fill=\"var(--soft)\">a &lt; b &amp; &quot;c&quot; </text>"
        );
    }

    #[test]
    fn a_file_has_its_pictures_side_by_side_in_the_colours_of_its_theme() {
        let file = svg_file(&[picture(), picture()], Theme::Light, Some(b"font"));
        assert!(file.contains("data:font/woff2;base64,Zm9udA=="), "{file}");
        assert!(
            file.contains("viewBox=\"0 0 200 40\"") && file.contains("translate(100)"),
            "{file}"
        );
        assert!(file.contains("<desc>R&amp;D R&amp;D</desc>"), "{file}");
        assert!(
            file.contains(Theme::Light.value("--bad")) && !file.contains("var("),
            "{file}"
        );
    }
}
