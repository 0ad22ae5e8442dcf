/** A port of `dates.ts` and `quantities.ts` (ml/tables) for the MLflow loader. A property test compares them. */

export const FORMATS_MODULE = "mabeam_formats";

export const FORMATS = String.raw`"""Reads dates, and numbers with units, by the rules of the reader that the model was trained with."""

import math
import re
import unicodedata

LENGTH_MAX = 48
SECONDS_PER_DAY = 86400
LETTER = r"[^\W\d_²³]"
TIME = re.compile(
    r"(?:^|[t\s,_]+)(?:at )?(\d{1,2})(?::(\d\d)(?::(\d\d)(?:[.,]\d+)?)?|(?=\s?[ap]\.?m))\s?(?:([ap])\.?m\.?)?"
    r"(?:\s?(?:z|utc|gmt|uhr|[a-z]{1,3}[sd]t|[cew]et))?(?:\s?[+-]\d\d(?::?\d\d)?)?(?=$|\s)"
)
DURATION = re.compile(r"(-?)(\d+):([0-5]\d)(?::([0-5]\d))?(?:[.,](\d+))?")
COMPACT = re.compile(r"((?:19|20)\d\d)(\d\d)(\d\d)(?:t?(\d\d)(\d\d)(\d\d)z?)?")
YEAR_FIRST = re.compile(r"(\d{4})(?:[-/](\d\d)|([-/.])(\d{1,2})\3(\d{1,2}))")
YEAR_LAST = re.compile(r"(\d{1,2})([-/.]) ?(\d{1,2})\2 ?(\d{4}|\d\d)")
MONTH_AND_YEAR = re.compile(r"(\d\d?)[-/](\d{4})")
WEEKDAY = re.compile(r"^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*\.?,? ")
DAY_FIRST = re.compile(rf"(\d{{1,2}})(?:st|nd|rd|th)?[-/. ]*({LETTER}{{3,}})[-/., ]*(\d{{4}}|\d\d)")
NAME_FIRST = re.compile(rf"({LETTER}{{3,}})[-/. ]+(?:(\d{{1,2}})(?:st|nd|rd|th)?[-/, ]+)?(\d{{4}}|\d\d)")
NAME_IN_MIDDLE = re.compile(rf"(\d{{4}})[-/ ]({LETTER}{{3,}})[-/ ](\d{{1,2}})")
ORDERED = re.compile(r"(?:^|\s)(\d{1,2})([-/.]) ?(\d{1,2})\2 ?\d\d")
MONTHS = [
    "january januar janvier enero", "february februar février febrero", "march märz mrz mars marzo", "april avril abril",
    "may mai mayo", "june juni juin junio", "july juli juillet julio", "august août agosto",
    "september septembre septiembre", "october oktober octobre octubre", "november novembre noviembre",
    "december dezember décembre diciembre",
]

SIGNS = "".join(one for one in map(chr, range(0x10000)) if unicodedata.category(one) == "Sc")
CURRENCY = rf"(?:[A-Z]{{0,2}}[{SIGNS}]|USD|EUR|GBP|CHF|JPY|CNY|INR|CAD|AUD|BRL|SEK|NOK|DKK|PLN|Rs\.?)"
QUANTITY = re.compile(
    rf"([+\-−]?){CURRENCY}?\s?([+\-−]?[.,]?\d(?:[\d.,'’\s]*\d)?)\s?"
    rf"((?:(?:{LETTER}|[°℃℉%‰/\x22])(?:{LETTER}|[°²³^/.\s]){{0,15}}?[23]?)?)\s?{CURRENCY}?"
)
UNITS = [
    {name: float(size) for name, size in (entry.split("=") for entry in group.split())}
    for group in [
        "=1 k=1e3 thousand=1e3 tsd=1e3 lakh=1e5 m=1e6 mn=1e6 mio=1e6 mln=1e6 million=1e6 cr=1e7 crore=1e7 b=1e9 bn=1e9 mrd=1e9 billion=1e9 t=1e12 trillion=1e12",
        "mm=1e-3 cm=1e-2 m=1 km=1e3 in=0.0254 ft=0.3048 mi=1609.344 mile=1609.344",
        "m2=1 sqm=1 ft2=0.09290304 sqft=0.09290304 ha=1e4 acre=4046.8564224 km2=1e6",
        "mg=1e-3 g=1 kg=1e3 t=1e6 oz=28.349523125 lb=453.59237 lbs=453.59237",
        "ml=1e-3 cl=1e-2 l=1 m3=1e3",
        "ms=1e-3 s=1 sec=1 second=1 min=60 minute=60 h=3600 hr=3600 hrs=3600 hour=3600 d=86400 day=86400 week=604800 month=2629800 yr=31557600 yrs=31557600 year=31557600",
        "b=1 byte=1 kb=1e3 mb=1e6 gb=1e9 tb=1e12 kib=1024 mib=1048576 gib=1073741824",
        "st=1 nd=1 rd=1 th=1",
        "w=1 kw=1e3",
        "wh=1 kwh=1e3 mwh=1e6",
        "hz=1 khz=1e3 mhz=1e6 ghz=1e9",
    ]
]


def split_quantity(text, unit):
    """Returns the number as it is written and the factor that converts it to the unit, or None."""
    found = len(text) <= LENGTH_MAX and QUANTITY.fullmatch(text)
    if not found:
        return None
    suffix = re.sub(r"[\s.^]", "", unicodedata.normalize("NFKC", found[3]).lower())
    suffix = re.sub(rf"(?<={LETTER}{{3}})s$", "", suffix)
    if suffix in (unit, ""):
        return found[1] + found[2], 1
    sizes = next((sizes for sizes in UNITS if suffix in sizes and unit in sizes), None)
    return sizes and (found[1] + found[2], sizes[suffix] / sizes[unit])


def durations_of(cells):
    """The seconds of each cell that is a duration. Beside 1:23.45, the cell 1:24 has minutes and seconds too."""
    found = {cell: match for cell in cells if (match := DURATION.fullmatch(str(cell).strip()))}
    has_minutes = any(match[5] and not match[4] for match in found.values())

    def seconds(sign, first, second, third, digits):
        whole = 60 * int(first) + int(second)
        if third or not has_minutes:
            whole = 60 * whole + int(third or 0)
        return float(f"{sign}{whole}.{digits or 0}")

    return {cell: seconds(*match.groups()) for cell, match in found.items()}


def order_of(texts, trained):
    """Whether the day or the month comes first: as these dates show, or else as in training."""
    found = [match for match in map(ORDERED.search, texts) if match]
    day_first, month_first = (sum(int(match[field]) > 12 for match in found) for field in (1, 3))
    if day_first + month_first > 0:
        return "dmy" if day_first > month_first else "mdy"
    doubtful = next((match for match in found if int(match[1]) != int(match[3])), None)
    if doubtful is None or trained != "unknown":
        return trained
    is_always_one = lambda field: all(int(match[field]) == 1 for match in found)
    return "dmy" if is_always_one(1) or (not is_always_one(3) and doubtful[2] == ".") else "mdy"


def read_date_part(text, order, part):
    """None if the text is not a date or a time."""
    moment = _read_moment(re.sub(r"\s+", " ", text.lower()), order) if len(text) <= LENGTH_MAX else None
    if moment is None:
        return None
    days, seconds = moment
    if part in ("hour", "minute"):
        return seconds // 3600 if part == "hour" else seconds // 60 % 60
    if part == "second of day":
        fraction = re.search(r":\d\d:\d\d[.,](\d+)", text)
        return seconds + (float("0." + fraction[1]) if fraction else 0)
    if part == "day number":
        return (days or 0) + seconds / SECONDS_PER_DAY
    if days is None:
        return math.nan
    year = 1971 + math.floor(days / 365.2425)
    while _start_of_month(year, 1) > days:
        year -= 1
    month = max(month for month in range(1, 13) if _start_of_month(year, month) <= days)
    return {"year": year, "month": month, "day": days - _start_of_month(year, month) + 1, "weekday": (days + 3) % 7}[part]


def _read_moment(text, order):
    """Days since 1970, which are None for a time without a date, and seconds since midnight."""
    if found := COMPACT.fullmatch(text):
        days, seconds = _days(*found.groups()[:3]), _seconds(*found.groups()[3:])
    elif found := TIME.search(text):
        seconds = _seconds(*found.groups())
        if found[0] == text:
            return None if seconds is None else (None, seconds)
        days = _read_days(text.replace(found[0], "", 1), order)
    else:
        days, seconds = _read_days(text, order), 0
    if days is None or seconds is None or seconds > SECONDS_PER_DAY:
        return None
    return days + seconds // SECONDS_PER_DAY, seconds % SECONDS_PER_DAY


def _seconds(hour, minute, second, half=None):
    hour, minute, second = (int(one or 0) for one in (hour, minute, second))
    if minute > 59 or second > 60 or (half and hour > 12):
        return None
    return 3600 * (hour % 12 + 12 * (half == "p") if half else hour) + 60 * minute + second


def _read_days(given, order):
    text = WEEKDAY.sub("", given)
    if found := YEAR_FIRST.fullmatch(text):
        return _days(found[1], found[2] or found[4], found[5])
    if found := YEAR_LAST.fullmatch(text):
        is_day_first = order == "dmy" or (order == "unknown" and found[2] == ".")
        return _days(found[4], found[3], found[1]) if is_day_first else _days(found[4], found[1], found[3])
    if found := MONTH_AND_YEAR.fullmatch(text):
        return _days(found[2], found[1], None)
    if found := DAY_FIRST.fullmatch(text):
        return _days(found[3], _month(found[2]), found[1])
    if found := NAME_FIRST.fullmatch(text):
        return _days(found[3], _month(found[1]), found[2])
    found = NAME_IN_MIDDLE.fullmatch(text)
    return found and _days(found[1], _month(found[2]), found[3])


def _month(name):
    return next((index + 1 for index, names in enumerate(MONTHS) if f" {name}" in f" {names}"), 0)


def _days(year, month, day):
    century = 0 if len(year) > 2 else 2000 if int(year) < 69 else 1900
    year, month, day = century + int(year), int(month), int(day or 1)
    if not 1 <= month <= 12 or day < 1:
        return None
    days = _start_of_month(year, month) + day - 1
    return days if days < _start_of_month(year, month + 1) else None


def _start_of_month(year, month):
    years, months = (year - 1, month + 9) if month <= 2 else (year, month - 3)
    return 365 * years + years // 4 - years // 100 + years // 400 + (153 * months + 2) // 5 - 719468
`;
