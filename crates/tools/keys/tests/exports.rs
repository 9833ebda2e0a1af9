//! Exports from a database, in which no number counts records unless its header says so.

use crate::files::hottest;
use partitura_keys::Problem;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};

const OTHER_COLUMNS: [&str; 13] = [
    "id",
    "created_at",
    "timestamp",
    "price",
    "amount",
    "total",
    "quantity",
    "status",
    "status_code",
    "zip",
    "year",
    "latency_ms",
    "score",
];

/// `acme` has three of four rows, and the others have the larger numbers.
fn cell(column: &str, row: usize) -> String {
    let is_hot = row % 4 != 2;
    let number = if is_hot { 1 + row % 3 } else { 900 + row };
    match column {
        "id" => (1000 + row).to_string(),
        "created_at" => format!("2027-01-04 10:{:02}:{:02}", row / 60, row % 60),
        "timestamp" => (1_799_000_000_000 + 250 * row).to_string(),
        "price" => format!("{number}.99"),
        "status" => ["paid", "paid", "paid", "paid", "open"][row % 5].to_owned(),
        "status_code" => if is_hot { "200" } else { "503" }.to_owned(),
        _ if OTHER_COLUMNS.contains(&column) => number.to_string(),
        _ if is_hot => "acme".to_owned(),
        _ => format!("shop-{}", row % 7),
    }
}

fn export(columns: &[&str], rows: usize, separator: Option<&str>) -> String {
    let line = |row| match separator {
        Some(separator) => Vec::from_iter(columns.iter().map(|column| cell(column, row))).join(separator),
        None => {
            let field = |column: &&str| {
                let text = cell(column, row);
                let value = serde_json::from_str(&text).unwrap_or(text.into());
                ((*column).to_owned(), value)
            };
            serde_json::Value::Object(columns.iter().map(field).collect()).to_string()
        }
    };
    let header = separator.map(|separator| columns.join(separator));
    header
        .into_iter()
        .chain((0..rows).map(line))
        .map(|line| line + "\n")
        .collect()
}

fn columns() -> impl Strategy<Value = Vec<&'static str>> {
    let key = select(&["key", "customer", "customer_id", "order_key"][..]);
    // An id or a time tells the rows apart.
    let (unique, others) = OTHER_COLUMNS.split_at(3);
    let chosen = (key, subsequence(unique, 1..=3), subsequence(others, 0..6));
    chosen
        .prop_map(|(key, unique, others)| [vec![key], unique, others].concat())
        .prop_shuffle()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(500))]

    #[test]
    fn the_hottest_key_is_right_in_any_order_of_columns(
        columns in columns(),
        rows in 8..80_usize,
        separator in select(&[Some(","), Some(";"), Some("\t"), None][..]),
    ) {
        let text = export(&columns, rows, separator);
        prop_assert_eq!(hottest(&text), Ok("acme".to_owned()), "{}", text);
    }
}

#[test]
fn a_header_can_say_that_a_column_counts_records() {
    for name in ["count", "num_records", "message_count", "COUNT(*)"] {
        let text = format!("day,key,{name}\n2027-01-04,a,1\n2027-01-05,a,2\n2027-01-05,b,7\n");
        assert_eq!(hottest(&text).as_deref(), Ok("b"), "{name}");
    }
}

#[test]
fn only_a_list_of_distinct_keys_has_counts_under_any_name() {
    assert_eq!(hottest("customer,orders\na,1\nb,7\nc,2\n").as_deref(), Ok("b"));
    assert_eq!(hottest("user_id,orders\n11,1\n12,7\n13,2\n").as_deref(), Ok("12"));
    assert_eq!(hottest("customer,orders\na,1\nb,7\na,2\n").as_deref(), Ok("a"));
    assert_eq!(hottest("customer,zip\na,1010\nb,98101\n").as_deref(), Ok("a"));
}

#[test]
fn an_assumption_that_decides_the_hottest_key_is_refused() {
    let distinct: String = (0..600).map(|row| format!("user-{row},{row}\n")).collect();
    for text in [
        "customer,city,price\na,Bonn,1\na,Rome,2\nb,Rome,3\nc,Rome,4\n",
        "order_id,customer\n1,a\n2,b\n3,b\n4,b\n",
        "{\"user_id\":1,\"shop_id\":7}\n{\"user_id\":1,\"shop_id\":8}\n{\"user_id\":2,\"shop_id\":8}\n",
        "key,retry_count\na,0\na,1\nb,5\n",
        "customer,orders,revenue\na,1,20\nb,7,90\n",
        "key\tcount\na\t12\nb\t1,125\n",
        "null\tpaid\nnull\tsent\ncart-1\tnew\n",
        "key,price\n,3\n,4\na,5\n",
        // The keys repeat only behind the rows that the layout is guessed from.
        &format!("user,score\n{distinct}user-1,1\n"),
    ] {
        let problem = hottest(text).map_err(|refusal| refusal.problem);
        assert_eq!(problem, Err(Problem::Ambiguous), "{text}");
    }
}

#[test]
fn the_ids_or_times_of_rows_make_no_other_column_a_partition() {
    for step in [(1_000, 1), (1_700_000_000, 7)] {
        let user = |row: u64| if row.is_multiple_of(2) { 17 } else { 20 + row % 9 };
        let line = |row| format!("{},{},{}\n", step.0 + step.1 * row, user(row), 100 + row * 37 % 200);
        let found = hottest(&String::from_iter((0..60).map(line))).map_err(|refusal| refusal.problem);
        assert!(
            matches!(found.as_deref(), Ok("17") | Err(Problem::UnclearKeyField)),
            "{found:?}"
        );
    }
}

#[test]
fn times_and_codes_are_no_counts() {
    assert_eq!(
        hottest("a,1700000000\nb,1700000007\nc,1700000014\n").as_deref(),
        Ok("a")
    );
    assert_eq!(hottest("a,02139\nb,98101\nc,10001\n").as_deref(), Ok("a"));
}

#[test]
fn a_missing_count_in_the_first_row_is_no_header() {
    for cell in ["NULL", "N/A", ""] {
        let refusal = hottest(&format!("anna,{cell}\nbob,7\ncarl,3\n")).unwrap_err();
        assert!(
            matches!(refusal.problem, Problem::BadRows { bad: 1, .. }),
            "{refusal:?}"
        );
        assert_eq!(refusal.line.number, 1);
    }
}

#[test]
fn a_table_for_the_screen_is_refused() {
    for text in [
        " user_id \n---------\n      17\n      17\n      42\n(3 rows)\n",
        " id | user \n----+------\n  1 | anna\n  2 | bob\n(2 rows)\n",
        "+------+\n| user |\n+------+\n| anna |\n+------+\n",
    ] {
        assert_eq!(hottest(text).unwrap_err().problem, Problem::DrawnTable, "{text}");
    }
}
