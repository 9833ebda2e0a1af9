//! Lists of counts, in which one row can be the whole answer.

use crate::files::hottest;
use partitura_keys::Problem;

/// Thirty rows whose counts add up to 21,855.
fn shops() -> String {
    (10..40)
        .map(|shop| format!("shop-{shop},{}\n", 900 - 7 * shop))
        .collect()
}

#[test]
fn one_bad_row_is_refused_with_its_line() {
    for row in ["shop-7,48,200", "shop-7,48.2K", "shop-7", "shop,7,48200"] {
        for (before, line) in [("key,count\n", 2), ("shop-1,900\nshop-2,890\n", 3)] {
            let refusal = hottest(&format!("{before}{row}\n{}", shops())).unwrap_err();
            assert_eq!((refusal.line.number, refusal.line.excerpt.as_str()), (line, row));
        }
    }
}

#[test]
fn bad_counts_do_not_change_the_layout() {
    let line = |text: &str| hottest(text).map_err(|refusal| refusal.line.number);
    assert_eq!(line(&format!("shop-7,48.2K\n{}", shops())), Err(1));
    assert_eq!(line("key,count\na,48.2K\nb,1.1K\nc,900\n"), Err(2));
    assert_eq!(line(&format!("shop,orders\nshop-7,48.2K\n{}", shops())), Err(2));
    assert_eq!(line("   9 a\n   8 b\n   7 c\n   6 d\n1.2K e\n"), Err(5));
}

#[test]
fn a_bad_first_count_is_not_blamed_on_the_header() {
    for row in ["anna,", "anna,N/A", "name,pieces"] {
        let refusal = hottest(&format!("customer,orders\n{row}\n{}", shops())).unwrap_err();
        assert_eq!((refusal.line.number, refusal.line.excerpt.as_str()), (2, row));
    }
}

#[test]
fn a_mark_among_whole_numbers_separates_thousands() {
    for text in ["key,count\na,830\nb,48.200\n", "key;count\na;830\nb;48,200\n"] {
        assert_eq!(hottest(text).as_deref(), Ok("b"), "{text}");
    }
}

#[test]
fn a_total_is_left_out_or_refused() {
    let list = |first: &str, last: &str| hottest(&format!("key,count\n{first}shop-7,48200\n{}{last}", shops()));
    assert_eq!(list("", "Total,70055\n").as_deref(), Ok("shop-7"));
    assert_eq!(list("", "total,12\n").as_deref(), Ok("shop-7"));
    for (first, last, line) in [
        ("TOTAL,70055\n", "", 2),
        ("", "Total,90000\n", 33),
        ("", "every shop,70055\n", 33),
        ("", ",70055\n", 33),
    ] {
        let refusal = list(first, last).unwrap_err();
        assert_eq!((refusal.problem, refusal.line.number), (Problem::Total, line));
    }
}
