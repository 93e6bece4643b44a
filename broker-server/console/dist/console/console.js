var n, t, r, i, f, u, o, e, l, c, a, s, h = Symbol.for("pv"), p = {}, y = [], v = /^m(i|n|o|s|text|space)$/, w = Array.isArray, d = y.slice, _ = Object.assign;
function g(n2) {
  n2 && n2.parentNode && n2.remove();
}
function m(r3, i3, f4, u3, o4) {
  var e3 = { type: r3, props: i3, key: f4, ref: u3, __k: null, __: null, __b: 0, __e: null, __c: null, constructor: h, __v: o4 || ++t, __i: -1, __u: 0 };
  return !o4 && n.vnode && n.vnode(e3), e3;
}
function $(n2) {
  return n2.children;
}
function x(n2, t3) {
  this.props = n2, this.context = t3, this.__g = 0;
}
function S(n2, t3) {
  if (t3 != null) {
    for (var r3; t3 < n2.__k.length; t3++) if ((r3 = n2.__k[t3]) && r3.__e) return r3.__e;
    if (typeof n2.type != "function" || n2.props.__P) return null;
  }
  return n2.__ && S(n2.__, n2.__i + 1);
}
function C(t3) {
  (8 & t3.__g || (t3.__g |= 8, i.push(t3), u++)) && f == n.debounceRendering || ((f = n.debounceRendering) || queueMicrotask)(j);
}
function j() {
  try {
    for (var t3, r3, e3, l3, c3, a4, s3, p3 = 1; i.length; ) if (n.__k && n.__k(), i.length > p3 && i.sort(o), t3 = i.shift(), p3 = i.length, t3 && 8 & t3.__g && (c3 = t3.__P) && (l3 = (r3 = t3.__v).__e, a4 = [], s3 = [], (e3 = _({ constructor: h }, r3)).__v = r3.__v + 1, n.vnode && n.vnode(e3), N(c3, e3, r3, t3.__n, c3.namespaceURI, 32 & r3.__u ? [l3] : null, a4, l3 || S(r3), 32 & r3.__u, s3), e3.__v = r3.__v, e3.__.__k[e3.__i] = e3, B(a4, e3, s3), r3.__ = r3.__e = null, e3.__e != l3)) for (; (e3 = e3.__) && e3.__c && !e3.props.__P; ) e3.__e = null, e3.__k.some(function(n2) {
      return n2 && (e3.__e = n2.__e);
    });
  } finally {
    (u = i.length) && (f || queueMicrotask)(j);
  }
}
function L(n2, t3, r3, i3, f4, u3, o4, e3, l3, c3, a4) {
  var s3, h3, v3, d3, _3, g3, k2, b2 = i3.__k || y;
  for (w(t3) || (t3 = [t3]), l3 = H(r3, t3, b2, l3, g3 = t3.length), s3 = 0; s3 < g3; s3++) (v3 = r3.__k[s3]) != null && (h3 = ~v3.__i && b2[v3.__i] || p, v3.__i = s3, k2 = N(n2, v3, h3, f4, u3, o4, e3, l3, c3, a4), d3 = v3.__e, (h3.ref != v3.ref || 8 & h3.__u) && (h3.ref && E(h3.ref, null, v3, h3), v3.ref && a4.push(v3.ref, v3.__c || d3, v3)), _3 = _3 || d3, !(4 & v3.__u) || v3.__v && l3 && l3 == h3.__e && typeof v3.type == "function" ? typeof v3.type == "function" && k2 !== void 0 ? l3 = k2 : d3 && (l3 = d3.nextSibling) : l3 = I(v3, l3, n2, !h3.__v), h3.__ && (h3.__ = h3.__e = null), v3.__u &= -21);
  return r3.__e = _3, l3;
}
function H(n2, t3, r3, i3, f4) {
  var u3, o4, e3, l3, c3, a4, s3, p3, y3, v3 = r3.length, d3 = v3, _3 = 0, g3 = 0, k2 = n2.__k = Array(f4);
  for (u3 = 0; u3 < f4; u3++) (o4 = t3[u3]) != null && typeof o4 != "boolean" && typeof o4 != "function" ? (typeof o4 != "object" || o4.constructor === String ? o4 = k2[u3] = m(null, o4) : w(o4) ? o4 = k2[u3] = m($, { children: o4 }) : o4.constructor === h && o4.__b ? o4 = k2[u3] = m(o4.type, o4.props, o4.key, o4.ref, o4.__v) : k2[u3] = o4, l3 = u3 + _3, o4.__ = n2, o4.__b = n2.__b + 1, e3 = null, ~(c3 = o4.__i = A(o4, r3, l3, d3)) && (d3--, (e3 = r3[c3]) && (e3.__u |= 2)), e3 && e3.__v ? (o4.__u |= 16, c3 == l3 - 1 ? _3-- : c3 == l3 + 1 ? _3++ : c3 != l3 && (c3 > l3 ? _3-- : _3++, g3 = 1)) : (~c3 || (f4 > v3 ? _3-- : f4 < v3 && _3++), typeof o4.type != "function" && (o4.__u |= 4))) : k2[u3] = null;
  if (g3) {
    for (a4 = [], s3 = [], u3 = 0; u3 < f4; u3++) if ((o4 = k2[u3]) && 16 & o4.__u) {
      for (_3 = 0, p3 = a4.length; _3 < p3; ) a4[y3 = _3 + p3 >> 1] < o4.__i ? _3 = y3 + 1 : p3 = y3;
      a4[_3] = o4.__i, s3[u3] = _3 + 1;
    }
    for (_3 = a4.length; u3--; ) s3[u3] && (s3[u3] == _3 ? _3-- : k2[u3].__u |= 4);
  }
  if (d3) for (u3 = 0; u3 < v3; u3++) !(e3 = r3[u3]) || 2 & e3.__u || (e3.__e == i3 && (i3 = S(e3)), F(e3, e3));
  return i3;
}
function I(n2, t3, r3, i3) {
  var f4, u3, o4, e3, l3;
  if (typeof n2.type == "function") {
    if (n2.props.__P) return t3;
    if (f4 = n2.__k) for (u3 = 0; u3 < f4.length; u3++) (o4 = f4[u3]) && (o4.__ = n2, t3 = I(o4, t3, r3, !1));
    return t3;
  }
  for (t3 && !t3.parentNode && (t3 = S(n2)) && !t3.parentNode && (t3 = null), e3 = n2.__e, l3 = t3; l3 && l3.nodeType == 8; ) l3 = l3.nextSibling;
  for (e3 != l3 && (!i3 && r3.moveBefore && e3.parentNode ? r3.moveBefore(e3, t3) : r3.insertBefore(e3, t3 || null)), t3 = e3; (t3 = t3 && t3.nextSibling) && t3.nodeType == 8 && !t3.data.startsWith("$s"); ) ;
  return t3;
}
function A(n2, t3, r3, i3) {
  var f4, u3 = n2.key, o4 = n2.type, e3 = t3[r3], l3 = e3 && !(2 & e3.__u);
  if (e3 === null && u3 == null || l3 && u3 == e3.key && o4 == e3.type) return r3;
  if (i3 > (l3 ? 1 : 0)) {
    for (f4 = r3 - 1; f4 >= 0; f4--) if ((e3 = t3[f4]) && !(2 & e3.__u) && u3 == e3.key && o4 == e3.type) return f4;
    for (f4 = r3 + 1; f4 < t3.length; f4++) if ((e3 = t3[f4]) && !(2 & e3.__u) && u3 == e3.key && o4 == e3.type) return f4;
  }
  return -1;
}
function O(n2, t3, r3) {
  r3 == null && (r3 = ""), t3[0] == "-" ? n2.setProperty(t3, r3) : n2[t3] = r3;
}
function P(n2, t3, r3, i3, f4) {
  var u3, o4;
  if (t3 == "style") if (typeof r3 == "string") n2.style.cssText = r3;
  else {
    if (typeof i3 == "string" && (n2.style.cssText = i3 = ""), i3) for (t3 in i3) r3 && t3 in r3 || O(n2.style, t3);
    if (r3) for (t3 in r3) i3 && r3[t3] === i3[t3] || O(n2.style, t3, r3[t3]);
  }
  else if (t3[0] == "o" && t3[1] == "n") typeof r3 != "function" && (r3 = null), (n2.__e || (n2.__e = {}))[t3] = r3, r3 && typeof i3 == "function" || (o4 = a[t3] || (a[t3] = T(t3)), (n2.__a || (n2.__a = {}))[t3] = c, u3 = t3 != (t3 = t3.replace(l, "$1")), (t3 = t3.slice(2))[0] < "a" && (t3 = t3.toLowerCase()), r3 ? n2.addEventListener(t3, o4, u3) : n2.removeEventListener(t3, o4, u3));
  else {
    if (f4 == "http://www.w3.org/2000/svg") t3 = t3.replace(/xlink(H|:h)/, "h").replace(/sName$/, "s");
    else if (t3 != "width" && t3 != "height" && t3 != "href" && t3 != "list" && t3 != "form" && t3 != "tabIndex" && t3 != "download" && t3 != "rowSpan" && t3 != "colSpan" && t3 != "role" && t3 != "popover" && t3 in n2) try {
      return void (n2[t3] = r3 ?? "");
    } catch {
    }
    if (typeof r3 == "function") return;
    r3 == null || r3 === !1 && t3[4] != "-" ? n2.removeAttribute(t3) : n2.setAttribute(t3, t3 == "popover" && r3 == 1 ? "" : r3);
  }
}
function T(t3) {
  return function(r3) {
    var i3 = this.__e;
    if (i3) {
      if (i3 = i3[t3], r3[e] == null) r3[e] = c++;
      else if (r3[e] < this.__a[t3]) return;
      return i3(n.event ? n.event(r3) : r3);
    }
  };
}
function N(t3, r3, i3, f4, u3, o4, e3, l3, c3, a4) {
  var s3, p3, v3, w2, d3, k2, b2, m3, M, C3, j3, H2, I2, q, A3, O3, P3, T2, N2 = r3.type;
  if (r3.constructor !== h) return null;
  128 & i3.__u && (c3 = 32 & i3.__u, s3 = i3.__c.__z) && (r3.__u |= c3, p3 = o4 = [], s3.nodeType == 8 ? l3 = V(s3, o4) : o4.push(s3), l3 = o4[0] || l3), (s3 = n.__b) && s3(r3);
  n: if (typeof N2 == "function") {
    v3 = e3.length;
    try {
      if (m3 = r3.props, M = (s3 = N2.prototype) && s3.render, C3 = (s3 = N2.contextType) && f4[s3.__c], j3 = s3 ? C3 ? C3.props.value : s3.__ : f4, (w2 = i3.__c) ? (r3.__c = w2, 2 & w2.__g && (w2.__g |= 1)) : (M ? r3.__c = w2 = new N2(m3, j3) : (r3.__c = w2 = new x(m3, j3), w2.constructor = N2, w2.render = G), C3 && C3.sub(w2), w2.state || (w2.state = {}), w2.__n = f4, w2.__g |= 8, w2.__h = [], w2.__k = []), M && (w2.__s || (w2.__s = w2.state), N2.getDerivedStateFromProps && (w2.__s == w2.state && (w2.__s = _({}, w2.__s)), _(w2.__s, N2.getDerivedStateFromProps(m3, w2.__s)))), d3 = w2.props, k2 = w2.state, w2.__v = r3, i3.__c) {
        if (m3 !== d3 && M && !N2.getDerivedStateFromProps && w2.componentWillReceiveProps && w2.componentWillReceiveProps(m3, j3), r3.__v == i3.__v && !(8 & w2.__g) || !(4 & w2.__g) && w2.shouldComponentUpdate && w2.shouldComponentUpdate(m3, w2.__s, j3) === !1) {
          r3.__v != i3.__v && (w2.props = m3, w2.state = w2.__s, w2.__g &= -9), r3.__e = i3.__e, r3.__k = i3.__k, r3.__k.some(function(n2) {
            n2 && (n2.__ = r3);
          }), y.push.apply(w2.__h, w2.__k), w2.__k = [], w2.__h.length && e3.push(w2), l3 = S(i3);
          break n;
        }
        w2.componentWillUpdate && w2.componentWillUpdate(m3, w2.__s, j3), M && w2.componentDidUpdate && w2.__h.push(function() {
          w2.componentDidUpdate(d3, k2, b2);
        });
      } else M && !N2.getDerivedStateFromProps && w2.componentWillMount && w2.componentWillMount(), M && w2.componentDidMount && w2.__h.push(w2.componentDidMount);
      w2.context = j3, w2.props = m3, w2.__P = t3, w2.__g &= -5, H2 = n.__r, I2 = M ? 1 : 25;
      do
        w2.__g &= -9, H2 && H2(r3), s3 = w2.render(w2.props, w2.state = w2.__s, w2.context);
      while (8 & w2.__g && --I2);
      M && (y.push.apply(w2.__h, w2.__k), w2.__k = []), w2.state = w2.__s, w2.getChildContext && (f4 = _({}, f4, w2.getChildContext())), M && i3.__c && w2.getSnapshotBeforeUpdate && (b2 = w2.getSnapshotBeforeUpdate(d3, k2)), q = s3 && s3.type === $ && s3.key == null ? s3.props.children : s3, m3.__P && (s3 = l3, u3 = (t3 = m3.__P).namespaceURI, c3 = o4 = null, i3.props && i3.props.__P != t3 && (i3.__k.some(function(n2) {
        n2 && F(n2, n2);
      }), i3.__k = null), l3 = i3.__k && S(i3, 0)), l3 = L(t3, q, r3, i3, f4, u3, o4, e3, l3, c3, a4), m3.__P && (r3.__e = null, l3 = s3), r3.__u &= -161, p3 && p3.some(g), w2.__h.length && e3.push(w2), 1 & w2.__g && (w2.__g &= -4);
    } catch (t4) {
      if (e3.length = v3, r3.__v = null, c3 || o4) if (t4 && t4.then) {
        if (r3.__u |= 128 | c3, o4) {
          for (~(P3 = o4.indexOf(l3 || void 0)) || (P3 = o4.length); (T2 = o4[P3 - 1]) && T2.nodeType == 8; ) P3--;
          for (; P3 < o4.length; P3++) if (T2 = o4[P3]) if (o4[P3] = null, A3) {
            if (T2 == O3) break;
          } else {
            if (T2.nodeType != 8) break;
            T2.data.startsWith("$s") && (O3 = V(A3 = T2));
          }
        }
        if (!A3) {
          for (; l3 && l3.nodeType == 8 && l3.nextSibling; ) l3 = l3.nextSibling;
          A3 = l3;
        }
        (s3 = V(A3 = r3.__c.__z || (r3.__c.__z = A3))) ? (r3.__e = A3, l3 = s3) : r3.__e = l3, l3 = l3 && l3.nextSibling;
      } else o4 && o4.some(g);
      else r3.__e = i3.__e;
      r3.__k || (r3.__k = i3.__k || []), r3.__k.some(function(n2) {
        n2 && (n2.__ = r3);
      }), t4 && t4.then || z(r3), (s3 = i3.__c) && s3.__v != r3 && ((r3.__c = s3).__v = r3), n.__e(t4, r3, i3);
    }
  } else l3 = r3.__e = D(i3.__e, r3, i3, f4, u3, o4, e3, c3, a4, t3);
  return (s3 = n.diffed) && s3(r3), l3;
}
function V(n2, t3) {
  if (n2 && n2.nodeType == 8 && n2.data.startsWith("$s")) for (var r3 = 1; n2 = n2.nextSibling; ) {
    if (n2.nodeType == 8) {
      if (n2.data.startsWith("$s")) r3++;
      else if (n2.data.startsWith("/$s") && !--r3) return n2;
    }
    t3 && t3.push(n2);
  }
}
function z(n2) {
  n2 && (n2.__c && (n2.__c.__g |= 4), n2.__k && n2.__k.some(z));
}
function B(t3, r3, i3) {
  for (var f4 = 0; f4 < i3.length; ) E(i3[f4++], i3[f4++], i3[f4++]);
  n.__c && n.__c(r3, t3), t3.some(function(r4) {
    try {
      t3 = r4.__h, r4.__h = [], t3.some(function(n2) {
        n2.call(r4);
      });
    } catch (t4) {
      n.__e(t4, r4.__v);
    }
  });
}
function D(t3, r3, i3, f4, u3, o4, e3, l3, c3, a4) {
  var s3, h3, y3, w2, _3, k2, b2, m3, M = i3.props || p, $2 = r3.props, x3 = r3.type;
  if (x3 == "svg" ? u3 = "http://www.w3.org/2000/svg" : x3 == "math" ? u3 = "http://www.w3.org/1998/Math/MathML" : u3 || (u3 = "http://www.w3.org/1999/xhtml"), o4) {
    for (s3 = 0; s3 < o4.length; s3++) if ((_3 = o4[s3]) && (x3 ? _3.localName == x3 : _3.nodeType == 3)) {
      t3 = _3, o4[s3] = null;
      break;
    }
  }
  if (!t3) {
    if (m3 = a4.ownerDocument || document, !x3) return m3.createTextNode($2);
    t3 = m3.createElementNS(u3, x3, $2.is ? $2 : a4), l3 && (n.__m && n.__m(r3, o4), l3 = !1), o4 = null;
  }
  if (x3) {
    if (a4 = x3 == "template" && t3.content || t3, o4 = x3 == "textarea" && $2.defaultValue != null ? null : o4 && d.call(a4.childNodes), !l3 && o4) for (M = {}, s3 = 0; s3 < t3.attributes.length; s3++) M[(_3 = t3.attributes[s3]).name] = _3.value;
    for (s3 in M) _3 = M[s3], s3 == "dangerouslySetInnerHTML" ? y3 = _3 : s3 == "children" || s3 in $2 || s3 == "value" && "defaultValue" in $2 || s3 == "checked" && "defaultChecked" in $2 || P(t3, s3, null, _3, u3);
    for (s3 in $2) _3 = $2[s3], s3 == "children" ? w2 = _3 : s3 == "dangerouslySetInnerHTML" ? h3 = _3 : s3 == "value" ? k2 = _3 : s3 == "checked" ? b2 = _3 : l3 && typeof _3 != "function" || M[s3] === _3 || P(t3, s3, _3, M[s3], u3);
    h3 ? (l3 || y3 && (h3.__html == y3.__html || h3.__html == t3.innerHTML) || (t3.innerHTML = h3.__html), r3.__k = []) : (y3 && (t3.textContent = ""), (x3 == "foreignObject" || u3 == "http://www.w3.org/1998/Math/MathML" && v.test(x3)) && (u3 = "http://www.w3.org/1999/xhtml"), L(a4, w2, r3, i3, f4, u3, o4, e3, o4 ? o4[0] : i3.__k && S(i3, 0), l3, c3), o4 && o4.some(g)), l3 && x3 != "textarea" || (s3 = "value", x3 == "progress" && k2 == null ? t3.removeAttribute(s3) : k2 == null || k2 === t3[s3] && (x3 != "progress" || k2) || P(t3, s3, k2, M[s3], u3), s3 = "checked", b2 != null && b2 != t3[s3] && P(t3, s3, b2, M[s3], u3));
  } else M === $2 || l3 && t3.data == $2 || (t3.data = $2);
  return t3;
}
function E(t3, r3, i3, f4) {
  try {
    typeof t3 == "function" ? r3 ? r3.__x = t3(r3) || 1 : f4 && (f4 = f4.__c || f4.__e) && (r3 = f4.__x) && (f4.__x = null, typeof r3 == "function" ? r3() : t3(null)) : t3.current = r3;
  } catch (t4) {
    n.__e(t4, i3);
  }
}
function F(t3, r3, i3) {
  var f4, u3, o4, e3;
  if (n.unmount && n.unmount(t3), !(f4 = t3.ref) || f4.current && f4.current != t3.__e || E(f4, null, r3, t3), f4 = t3.__c) {
    if (f4.componentWillUnmount) try {
      f4.componentWillUnmount();
    } catch (t4) {
      n.__e(t4, r3);
    }
    f4.__P = f4.__n = null;
  }
  if (f4 = t3.__k) for (e3 = 0; e3 < f4.length; e3++) f4[e3] && F(f4[e3], r3, typeof t3.type != "function" || i3 && !t3.props.__P);
  i3 || ((f4 = t3.__c) && (f4 = f4.__z) && (u3 = V(f4, o4 = [])) && (f4 == t3.__e && o4.some(g), g(u3), g(f4)), g(t3.__e)), t3.__e = t3.__c = t3.__ = null;
}
function G(n2, t3, r3) {
  return this.constructor(n2, r3);
}
function J(t3, r3) {
  var i3, f4, u3, o4;
  n.__ && n.__(t3, r3), r3.nodeType == 9 && (r3 = r3.documentElement), f4 = (i3 = t3 && 32 & t3.__u) ? null : r3.__k, r3.__k = m($, { children: [t3] }), u3 = [], o4 = [], N(r3, r3.__k, f4 || p, p, r3.namespaceURI, f4 ? null : r3.firstChild ? d.call(r3.childNodes) : null, u3, f4 ? f4.__e : r3.firstChild, i3, o4), B(u3, r3.__k, o4), r3.__k.props.children = null;
}
n = { __e: function(n2, t3, r3, i3) {
  for (var f4, o4, e3; t3 = t3.__; ) if ((f4 = t3.__c) && (t3 = f4.__v) && !(1 & f4.__g)) {
    f4.__g |= 4;
    try {
      if ((e3 = (o4 = f4.constructor) && o4.getDerivedStateFromError) && f4.setState(o4.getDerivedStateFromError(n2)), f4.componentDidCatch && (f4.componentDidCatch(n2, i3 || {}), e3 = 1), e3 && 8 & f4.__g) return void (f4.__g |= 2);
    } catch (t4) {
      n2 = t4;
    }
  }
  throw u = 0, n2;
} }, t = 0, r = function(n2) {
  return n2 != null && n2.constructor === h;
}, x.prototype.setState = function(n2, t3) {
  var r3 = this.__s;
  r3 && r3 != this.state || (r3 = this.__s = _({}, this.state)), typeof n2 == "function" && (n2 = n2(_({}, r3), this.props)), n2 && (_(r3, n2), this.__v && (t3 && this.__k.push(t3), C(this)));
}, x.prototype.forceUpdate = function(n2) {
  this.__v && (this.__g |= 4, n2 && this.__h.push(n2), C(this));
}, x.prototype.render = $, i = [], u = 0, o = function(n2, t3) {
  return n2.__v.__b - t3.__v.__b;
}, e = Symbol(), l = /(PointerCapture)$|Capture$/i, c = 0, a = {}, s = 0;

var t2, r2, u2, o2 = Object.is, i2 = 0, f2 = [], c2 = [], e2 = n, a2 = e2.__r, v2 = e2.diffed, l2 = e2.__c, h2 = e2.unmount;
function m2(n2) {
  var u3 = t2++;
  e2.__h && e2.__h(r2, u3, i2 || n2), i2 = 0;
  var o4 = r2.__H || (r2.__H = { __: [], __h: [] });
  return o4.__[u3] || (o4.__[u3] = {});
}
function s2(n2) {
  return i2 = 1, p2(D2, n2);
}
function p2(n2, t3, u3) {
  var i3, f4 = m2(2);
  return f4.t = n2, f4.__c || (f4.__ = [u3 ? u3(t3) : D2(void 0, t3), function(n3) {
    var t4 = (f4.__N || f4.__)[0], r3 = f4.t(t4, n3);
    o2(t4, r3) || (f4.__N = [r3, f4.__[1]], f4.__c.setState({}));
  }], f4.__c = r2, r2.__f || (r2.__f = !0, r2.shouldComponentUpdate = (i3 = r2.shouldComponentUpdate, function(n3, t4, r3) {
    var u4 = this.__H;
    if (!u4) return !0;
    var f5 = !1, c3 = this.props != n3;
    if (u4.__.some(function(n4) {
      n4.__N && (f5 = !0, o2(n4.__[0], n4.__N[0]) || (c3 = !0));
    }), i3) {
      var e3 = i3.call(this, n3, t4, r3);
      return f5 ? e3 || c3 : e3;
    }
    return !f5 || c3;
  }))), f4.__;
}
function y2(n2, t3) {
  var u3 = m2(3);
  !e2.__s && C2(u3.__H, t3) && (u3.__P = !0, u3.__ = n2, u3.u = t3, r2.__H.__h.push(u3));
}
function d2(n2, t3) {
  var u3 = m2(4);
  !e2.__s && C2(u3.__H, t3) && (u3.__P = !1, u3.__ = n2, u3.u = t3, r2.__h.push(u3));
}
function _2(n2) {
  return i2 = 5, A2(function() {
    return { current: n2 };
  }, []);
}
function A2(n2, t3) {
  var r3 = m2(7);
  return C2(r3.__H, t3) && (r3.__ = n2(), r3.__H = t3), r3.__;
}
function b(n2) {
  var t3 = m2(10), u3 = s2();
  return t3.__ = n2, r2.componentDidCatch || (r2.componentDidCatch = function(n3, r3) {
    t3.__ && t3.__(n3, r3), u3[1](n3);
  }), [u3[0], function() {
    return u3[1]();
  }];
}
function j2() {
  for (var n2 = m2(11), t3 = r2.__v; !n2.__; ) {
    var u3 = t3.__c || t3, o4 = u3.__m || !t3.__ && (u3.__m = ["P0", 0]);
    o4 && (n2.__ = o4[0] + "-" + o4[1]++), t3 = t3.__;
  }
  return n2.__;
}
function x2(n2) {
  for (var t3, r3 = [], u3 = function() {
    try {
      z2(t3);
    } catch (u4) {
      n2 ? e2.__e(u4, { __: (t3 = t3.__P) && t3.__v }) : (t3.__c = function() {
        throw u4;
      }, r3.push(t3));
    }
  }; t3 = c2.shift(); ) u3();
  c2 = r3;
}
function O2() {
  var n2;
  do
    for (x2(1); n2 = f2.shift(); ) {
      var t3 = n2.__H;
      if (n2.__P && t3) try {
        t3.__h.some(z2), t3.__h.some(B2), t3.__h = [];
      } catch (r3) {
        t3.__h = [], e2.__e(r3, n2.__v);
      }
    }
  while (c2.length);
}
e2.__k = x2, e2.__r = function(n2) {
  a2 && a2(n2);
  var u3 = n2.__c, o4 = u3.__H;
  o4 && (r2 == u3 ? u3.__h = [] : (o4.__h.some(z2), o4.__h.some(B2)), o4.__h = [], o4.__.some(function(n3) {
    n3.__N && (n3.__ = n3.__N), n3.u = n3.__N = void 0;
  })), r2 = u3, t2 = 0;
}, e2.diffed = function(n2) {
  v2 && v2(n2);
  var t3 = n2.__c;
  t3 && t3.__H && (t3.__H.__h.length && k(f2.push(t3)), t3.__H.__.some(function(n3) {
    n3.u && (n3.__H = n3.u);
  })), r2 = null;
}, e2.__c = function(n2, t3) {
  t3.some(function(n3) {
    try {
      n3.__h.some(z2), n3.__h = n3.__h.filter(function(n4) {
        return !n4.__ || B2(n4);
      });
    } catch (t4) {
      n3.__h = [function() {
        throw t4;
      }];
    }
  }), l2 && l2(n2, t3);
}, e2.unmount = function(n2) {
  h2 && h2(n2);
  var t3, r3, u3 = n2.__c;
  u3 && u3.__H && (u3.__H.__.some(function(u4) {
    try {
      if (u4.__P && u4.__c) {
        if (r3 === void 0) {
          for (r3 = n2.__; r3 && (!r3.__c || !r3.__c.__P); ) r3 = r3.__;
          r3 = r3 && r3.__c;
        }
        u4.__P = r3, k(c2.push(u4));
      } else z2(u4);
    } catch (n3) {
      t3 = n3;
    }
  }), u3.__H = void 0, t3 && e2.__e(t3, u3.__v));
};
var P2 = typeof requestAnimationFrame == "function";
function g2(n2) {
  var t3 = function() {
    clearTimeout(r3), P2 && cancelAnimationFrame(u3), setTimeout(n2);
  }, r3 = setTimeout(t3, 35), u3 = P2 && requestAnimationFrame(t3);
}
function k(n2) {
  n2 != 1 && u2 == e2.requestAnimationFrame || ((u2 = e2.requestAnimationFrame) || g2)(O2);
}
function z2(n2) {
  var t3 = n2.__c;
  typeof t3 == "function" && (n2.__c = void 0, t3());
}
function B2(n2) {
  n2.__c = n2.__();
}
function C2(n2, t3) {
  return !n2 || n2.length != t3.length || t3.some(function(t4, r3) {
    return !o2(t4, n2[r3]);
  });
}
function D2(n2, t3) {
  return typeof t3 == "function" ? t3(n2) : t3;
}

function cell(first) {
  let current = first, listeners = new Set();
  return {
    get: () => current,
    set(value) {
      if (value !== current) {
        current = value;
        for (let listener of [...listeners]) listener();
      }
    },
    listen(listener) {
      return listeners.add(listener), () => listeners.delete(listener);
    }
  };
}
function remembered(name, first) {
  let kept = cell(first);
  try {
    kept.set(JSON.parse(localStorage.getItem(`tern.${name}`) ?? "null") ?? first), kept.listen(() => localStorage.setItem(`tern.${name}`, JSON.stringify(kept.get())));
  } catch {
  }
  return kept;
}
function useCell(source) {
  let [, setSeen] = s2(source.get());
  return d2(() => (setSeen(source.get()), source.listen(() => setSeen(source.get()))), [source]), source.get();
}

var REWORDINGS = [
  [
    /^(Invalid Schedule Expression|Parameter ScheduleExpression is not valid).*/s,
    '$& Cron has six fields, and either the day or the weekday is "?", as in cron(0 2 * * ? *). A rate is written as rate(5 minutes).'
  ],
  [/("[^"]*") must be an object or an array.*/s, '$1 needs a list of values, as in {"amount": [100]}.'],
  [/\s+at \[Source: .*; line: (\d+), column: (\d+)\]/s, " (line $1, column $2)"],
  [/^The timestampInMillis parameter cannot be greater.*/s, "This time is in the future. Choose an earlier one."]
], explained = (message) => REWORDINGS.reduce((text, [words, plain]) => text.replace(words, plain), message);

var SHAPES = {
  GetOverviewResult: { severity: ["WELL"], sentence: [""], conditions: [[], "Condition"], care: [[], "QueueFigures"], busiest: [[], "QueueFigures"], totals: [null, "Totals"], series: [null, "Series"], moves: [[], "RunningMove"], incomplete: [!1], problems: [[], "Place"], problemsTotal: [0], aboutFirstProblem: [!1], cause: [""] },
  GetClusterMapResult: { cluster: [null, "DescribeClusterResult"], nodes: [[], "NodeFigures"], encrypted: [!1], checks: [[], "ProductionCheck"] },
  ListQueueFiguresResult: { queues: [[], "QueueFigures"], matching: [0] },
  GetSeriesResult: { queue: [null, "QueueFigures"], series: [null, "Series"], leaders: [[]], encrypted: [!1], clients: [[], "QueueClient"], pinned: [!1], movedMillis: [0], moveReason: [""] },
  ListAccountsResult: { accounts: [[], "AccountFigures"], next: [""], countsCalls: [!1], incomplete: [!1] },
  ListDeniedRequestsResult: { requests: [[], "DeniedRequest"] },
  BrowseMessagesResult: { messages: [[], "BrowsedMessage"], lookedAt: [0], total: [0], next: [0], parts: [0], incomplete: [!1], activeParts: [[]], matches: [0] },
  TakeOutResult: { taken: [[]], skipped: [[], "SkippedMessage"] },
  MoveMatchesResult: { taskHandle: [""] },
  ListMovesResult: { moves: [[], "MoveProgress"] },
  PauseResult: { pause: [null, "Pause"], wasPaused: [!1] },
  ListDeletedQueuesResult: { queues: [[], "KeptQueue"] },
  UndeleteQueueResult: { queueUrl: [""], queue: [null, "KeptQueue"], pause: [null, "Pause"] },
  EraseQueueResult: { queue: [null, "KeptQueue"] },
  SearchArchiveResult: { messages: [[], "ArchivedMessage"], lookedAt: [0], next: [0] },
  ListAuditEventsResult: { events: [[], "AuditedChange"], next: [0] },
  ListTopicFiguresResult: { topics: [[], "TopicFigures"], matching: [0] },
  ListSubscriptionFiguresResult: { topic: [null, "TopicFigures"], subscriptions: [[], "SubscriptionFigures"], series: [null, "TopicSeries"], rows: [0], failures: [[], "RecipientFailure"], endpoint: [""] },
  TestPublishResult: { verdicts: [[], "FilterVerdict"], subscriptions: [0], matching: [0] },
  FindEndpointResult: { endpointArn: [""], enabled: [!1], customUserData: [""] },
  TestPushResult: { accepted: [!1], status: [0], answer: [""], disabled: [!1] },
  GetTopologyResult: { places: [[], "Place"], links: [[], "Link"], cut: [!1] },
  ListStreamStatsResult: { streams: [[], "StreamStats"], matching: [0] },
  GetStreamStatsResult: { stream: [null, "StreamStats"], shards: [[], "ShardStats"] },
  GetStreamLagResult: { applications: [[], "ApplicationLag"], omitted: [0], unavailableTables: [[]], streamArn: [""] },
  ListResourcesResult: { resources: [[], "ResourceSummary"], matching: [0], types: [[], "DeclaredType"] },
  ListRoutesResult: { senders: [[], "ResourceSummary"], incomplete: [!1] },
  ChangeSettingsResult: { settings: [null, "ClusterSettings"] },
  DrainNodeResult: { handedOver: [0], kept: [0] },
  DescribeAccessResult: { mode: ["ACCESS_MODE_UNSPECIFIED"], declared: [null, "Declaration"], warnings: [[]] },
  CheckAccessResult: { allowed: [!1], reason: [""], decidedBy: [""] },
  ListRemotesResult: { remotes: [[], "Remote"] },
  ListLinksResult: { links: [[], "LinkStatus"] },
  SqsGetQueueAttributesResult: { Attributes: [{}] },
  SqsListQueueTagsResult: { Tags: [{}] },
  SqsListQueuesResult: { QueueUrls: [[]] },
  SnsGetSubscriptionAttributesResult: { Attributes: [{}] },
  SnsGetTopicAttributesResult: { Attributes: [{}] },
  SnsListPlatformApplicationsResult: { PlatformApplications: [[], "SnsPlatformApplication"] },
  SnsListTagsForResourceResult: { Tags: [[], "SnsTag"] },
  KinesisGetRecordsResult: { Records: [[], "KinesisStreamRecord"], ChildShards: [[], "KinesisChildShard"] },
  KinesisListStreamConsumersResult: { Consumers: [[], "KinesisStreamConsumer"] },
  KinesisListTagsForStreamResult: { Tags: [[], "KinesisTag"] },
  TraceMessageResult: { topicArn: [""], copies: [[], "TracedCopy"], warnings: [[]], lookedAt: [0], total: [0], nextToken: [""], recorded: [!1], eventId: [""] },
  RecordQueueResult: { recording: [null, "Recording"] },
  RecordTopicResult: { recording: [null, "Recording"] },
  ListRecordingsResult: { recordings: [[], "Recording"], everything: [!1] },
  SchedulerGetScheduleResult: { FlexibleTimeWindow: [null, "SchedulerFlexibleTimeWindow"], Target: [null, "SchedulerTarget"] },
  SchedulerListOccurrencesResult: { schedules: [[], "SchedulerOccurrences"], nextToken: [""] },
  EventsCreateEventBusResult: { DeadLetterConfig: [null, "EventsDeadLetterConfig"], LogConfig: [null, "EventsLogConfig"] },
  EventsDescribeEventBusResult: { DeadLetterConfig: [null, "EventsDeadLetterConfig"], LogConfig: [null, "EventsLogConfig"] },
  EventsUpdateEventBusResult: { DeadLetterConfig: [null, "EventsDeadLetterConfig"], LogConfig: [null, "EventsLogConfig"] },
  EventsRemoveTargetsResult: { FailedEntries: [[], "EventsRemoveTargetsResultEntry"] },
  EventsListTargetsByRuleResult: { Targets: [[], "EventsTarget"] },
  EventsPutEventsResult: { Entries: [[], "EventsPutEventsResultEntry"] },
  EventsExplainEventResult: { rules: [[], "EventsRuleMatch"] },
  CloudwatchGetMetricDataResult: { MetricDataResults: [[], "CloudwatchMetricDataResult"], Messages: [[], "CloudwatchMessageData"] },
  CloudwatchDescribeAlarmsResult: { CompositeAlarms: [[], "CloudwatchOmitted"], MetricAlarms: [[], "CloudwatchMetricAlarm"], LogAlarms: [[], "CloudwatchOmitted"] },
  CloudwatchDescribeAlarmHistoryResult: { AlarmHistoryItems: [[], "CloudwatchAlarmHistoryItem"] },
  Condition: { name: [""], severity: ["WELL"], about: [""], sinceMillis: [0], sentence: [""], advice: [""], resourceArn: [""], repeatedCause: [!1] },
  QueueFigures: { name: [""], unknown: [!1], visible: [0], inFlight: [0], delayed: [0], oldestSeconds: [0], retentionSeconds: [0], sent: [0], received: [0], deleted: [0], severity: ["WELL"], reasons: [[], "CareReason"], deadLetterQueue: [""], maxReceives: [0], deadLetters: [0], takesDeadLetters: [!1], partitions: [[]], lastHour: [[]], denied: [!1], onlyForSubscriptions: [!1], expired: [0], forSubscriptions: [!1], pause: [null, "Pause"], account: [""], accountName: [""] },
  Totals: { nodes: [0], nodesAnswering: [0], zones: [0], partitions: [0], partitionsLed: [0], diskFreePercent: [0], queues: [0], topics: [0], messages: [0], sent: [0], received: [0], deleted: [0], catalogueLed: [!1], resources: [{}], otherAccounts: [0], otherQueues: [0], otherMessages: [0] },
  Series: { firstMillis: [0], stepMillis: [0], visible: [[]], inFlight: [[]], oldestSeconds: [[]], sent: [[]], received: [[]], deleted: [[]], gaps: [[]] },
  RunningMove: { queue: [""], moved: [0], toMove: [0] },
  Place: { arn: [""], kind: ["QUEUE"], name: [""], gone: [!1], severity: ["WELL"], note: [""], noun: [""], alert: [""], advice: [""], account: [""], accountName: [""] },
  DescribeClusterResult: { nodeId: [""], version: [""], nodes: [[], "Node"], partitions: [[], "Partition"], settings: [null, "ClusterSettings"], backups: [null, "BackupStatus"], logReaders: [[], "LogReader"], pendingLogic: [0], pendingFeatures: [[]], partitionsLackingReplicas: [[]] },
  NodeFigures: { id: [""], ready: [!1], reason: [""], version: [""], diskFreeBytes: [0], diskSizeBytes: [0], awaySinceMillis: [0], drainRefusal: [""], heapUsedBytes: [0], heapMaxBytes: [0], indexBytes: [0], indexLimitBytes: [0], cpuPercent: [0], processors: [0], uptimeSeconds: [0], connections: [0], httpPort: [0], tls: [!1] },
  ProductionCheck: { name: [""], passed: [!1], detail: [""], fix: [""] },
  QueueClient: { consumer: [!1], principal: [""], accessKey: [""], address: [""], userAgent: [""], requests: [0], lastMillis: [0], node: [""] },
  AccountFigures: { account: [null, "Account"], severity: ["WELL"], sentence: [""], queues: [0], messages: [0], resources: [0], queueBytes: [0], streamBytes: [0], requests: [0], throttled: [0], recentRequests: [0], recentRequestBytes: [0], recentThrottled: [0], own: [!1], removed: [!1] },
  DeniedRequest: { principal: [""], accessKey: [""], address: [""], action: [""], resource: [""], reason: [""], enforced: [!1], count: [0], lastMillis: [0], node: [""] },
  BrowsedMessage: { peeked: [null, "PeekedMessage"], sizeBytes: [0], topicArn: [""] },
  SkippedMessage: { number: [0], why: [""], tryAgain: [!1] },
  MoveProgress: { taskHandle: [""], status: [""], failure: [""], startedMillis: [0], total: [0], lookedAt: [0], moved: [0], skipped: [0], filtered: [!1], deletes: [!1], destination: [""] },
  Pause: { untilMillis: [0] },
  KeptQueue: { name: [""], id: [0], messages: [0], deletedMillis: [0], keptUntilMillis: [0] },
  ArchivedMessage: { number: [0], messageId: [""], publishedMillis: [0], group: [""], message: [""] },
  AuditedChange: { millis: [0], operation: [""], resource: [""], user: [""], accessKey: [""], address: [""], node: [""], details: [""], id: [0] },
  TopicFigures: { name: [""], arn: [""], subscriptions: [0], unknown: [!1], published: [0], filteredOut: [0], lost: [0], failed: [0], unconfirmed: [0], denied: [!1], lostFew: [!1] },
  SubscriptionFigures: { arn: [""], protocol: [""], endpoint: [""], filter: [""], raw: [!1], unconfirmed: [!1], queueGone: [!1], deadLetterQueue: [""], lastFailure: [""], lastFailureMillis: [0], nextTryMillis: [0], lastFailureDetail: [""], failing: [!1], deadLetterQueueGone: [!1], denied: [!1], subscribers: [0], broadcasts: [[], "BroadcastFigures"], member: [!1], deviceDisabled: [!1], deviceGone: [!1], pause: [null, "Pause"] },
  TopicSeries: { firstMillis: [0], stepMillis: [0], published: [[]], filteredOut: [[]], failed: [[]] },
  RecipientFailure: { endpoint: [""], messageId: [""], failure: [""], detail: [""], failedMillis: [0], retrying: [!1], recovered: [!1] },
  FilterVerdict: { subscriptionArn: [""], protocol: [""], endpoint: [""], gets: [!1], why: [""], filter: [""], subscribers: [0] },
  Link: { from: [0], to: [0], kind: ["SUBSCRIPTION"], label: [""], subscriptionArn: [""], denied: [!1], paused: [!1] },
  StreamStats: { name: [""], arn: [""], status: [""], onDemand: [!1], createdMillis: [0], denied: [!1], openShards: [0], retentionHours: [0], maxRecordKib: [0], consumers: [0] },
  ShardStats: { id: [""], parents: [[]], firstHashKey: [""], lastHashKey: [""], closedMillis: [0], partition: [0], lastRecordMillis: [0] },
  ApplicationLag: { name: [""], kind: ["KCL"], table: [""], uncertain: [!1], shards: [[], "ShardLag"] },
  ResourceSummary: { type: [""], noun: [""], arn: [""], name: [""], source: [""], targets: [[]], failureTarget: [""], details: [{}], status: [null, "ConnectorStatus"], routes: [[], "ResourceRoute"], item: [""] },
  DeclaredType: { type: [""], noun: [""], hasWork: [!1], mayList: [!1] },
  ClusterSettings: { replicas: [0], leaderZone: [""] },
  Declaration: { accounts: [[], "Account"], policies: [[], "Policy"], groups: [[], "Group"], users: [[], "User"], roles: [[], "Role"], providers: [[], "IdentityProvider"], keys: [[], "AccessKey"] },
  Remote: { name: [""], urls: [[]], region: [""], accessKeyId: [""], queueArns: [[]] },
  LinkStatus: { link: [null, "LinksLink"], state: ["UNKNOWN"], problem: [""], moved: [0], node: [""] },
  SnsPlatformApplication: { Attributes: [{}] },
  KinesisChildShard: { HashKeyRange: [null, "KinesisHashKeyRange"] },
  TracedCopy: { state: ["UNKNOWN"], location: [""], reason: [""], messageId: [""], subscriptionArn: [""], part: [0], number: [0], events: [[], "TraceEvent"], broadcast: [null, "BroadcastFigures"], senderArn: [""], topicArn: [""] },
  Recording: { arn: [""], endMillis: [0] },
  SchedulerTarget: { DeadLetterConfig: [null, "SchedulerDeadLetterConfig"], EcsParameters: [null, "SchedulerUnsupported"], EventBridgeParameters: [null, "SchedulerEventBridgeParameters"], KinesisParameters: [null, "SchedulerKinesisParameters"], RetryPolicy: [null, "SchedulerRetryPolicy"], SageMakerPipelineParameters: [null, "SchedulerUnsupported"], SqsParameters: [null, "SchedulerSqsParameters"] },
  SchedulerOccurrences: { groupName: [""], name: [""], expression: [""], timeZone: [""], targetArn: [""], state: [""], nextMillis: [[]], failures: [[], "DeliveryFailure"] },
  EventsTarget: { InputTransformer: [null, "EventsInputTransformer"], KinesisParameters: [null, "EventsKinesisParameters"], RunCommandParameters: [null, "EventsUnsupported"], EcsParameters: [null, "EventsUnsupported"], BatchParameters: [null, "EventsUnsupported"], SqsParameters: [null, "EventsSqsParameters"], HttpParameters: [null, "EventsUnsupported"], RedshiftDataParameters: [null, "EventsUnsupported"], SageMakerPipelineParameters: [null, "EventsUnsupported"], DeadLetterConfig: [null, "EventsDeadLetterConfig"], RetryPolicy: [null, "EventsRetryPolicy"], AppSyncParameters: [null, "EventsUnsupported"] },
  EventsRuleMatch: { name: [""], arn: [""], reason: [""] },
  CloudwatchMetricDataResult: { Timestamps: [[]], Values: [[]] },
  CloudwatchMetricAlarm: { OKActions: [[]], AlarmActions: [[]], InsufficientDataActions: [[]], Dimensions: [[], "CloudwatchDimension"], Metrics: [[], "CloudwatchMetricDataQuery"], EvaluationWindow: [null, "CloudwatchEvaluationWindow"] },
  CareReason: { rule: [""], severity: ["WELL"], text: [""], alert: [""], advice: [""], message: [0], part: [0], group: [""] },
  Node: { id: [""], zone: [""], apiAddress: [""], peerAddress: [""], reachable: [!1], partitionsLed: [0], state: ["NODE_STATE_UNSPECIFIED"], replicas: [0] },
  Partition: { number: [0], leader: [""], term: [0], replicas: [[], "Replica"], queues: [0], move: [null, "Move"], traffic: [null, "PartitionTraffic"] },
  BackupStatus: { newest: [null, "CompletedBackup"], maxAgeSeconds: [0], paused: [!1], sets: [[], "KeptBackups"] },
  LogReader: { name: [""], cursor: [""], markMillis: [0], behindMillis: [0], gapMillis: [0] },
  Account: { id: [""], name: [""], maxBytes: [0], callsPerSecond: [0], bytesPerSecond: [0], maxStreamBytes: [0], maxResources: [0] },
  PeekedMessage: { message: [null, "SqsMessage"], number: [0], state: ["STATE_UNSPECIFIED"], hiddenMillis: [0] },
  BroadcastFigures: { messageId: [""], publishedMillis: [0], delivered: [0], waiting: [0], failed: [0], retried: [0], filtered: [0], finished: [!1], paused: [!1] },
  ShardLag: { shardId: [""], state: ["NO_POSITION"], owner: [""] },
  ConnectorStatus: { severity: ["WELL"], state: [""], lastError: [""], lastErrorMillis: [0], lastDeliveryMillis: [0], totals: [{}], reason: [""], failures: [[], "DeliveryFailure"] },
  ResourceRoute: { source: [""], condition: [""], target: [""], deadLetterQueue: [""], schedules: [0], paused: [!1] },
  Policy: { account: [""], name: [""], document: [""] },
  Group: { account: [""], name: [""], policies: [[]] },
  User: { account: [""], name: [""], path: [""], groups: [[]], policies: [[]], boundary: [""], tags: [{}], service: [""], callsPerSecond: [0], bytesPerSecond: [0], id: [""] },
  Role: { account: [""], name: [""], path: [""], trust: [""], policies: [[]], boundary: [""], longestSeconds: [0], id: [""], callsPerSecond: [0], bytesPerSecond: [0] },
  IdentityProvider: { name: [""], issuer: [""], audiences: [[]], keys: [""] },
  AccessKey: { id: [""], account: [""], user: [""], secret: [""], disabled: [!1], made: [0], callsPerSecond: [0], bytesPerSecond: [0], lastUsed: [0] },
  LinksLink: { name: [""], kind: ["KIND_UNSPECIFIED"], queue: [""], remote: [""], remoteQueue: [""], paused: [!1], account: [""] },
  TraceEvent: { millis: [0], state: ["UNKNOWN"], location: [""], reason: [""] },
  DeliveryFailure: { sender: [""], target: [""], reason: [""], outcome: ["RETRYING"], failedMillis: [0], dueMillis: [0], resolved: [!1] },
  EventsInputTransformer: { InputPathsMap: [{}] },
  CloudwatchMetricDataQuery: { MetricStat: [null, "CloudwatchMetricStat"] },
  CloudwatchEvaluationWindow: { WallClockWindow: [null, "CloudwatchOmitted"], SlidingWindow: [null, "CloudwatchOmitted"] },
  Replica: { nodeId: [""], healing: [!1] },
  Move: { step: ["STEP_UNSPECIFIED"], adding: [""], removing: [""], percent: [0] },
  PartitionTraffic: { commandsPerSecond: [0], bytesPerSecond: [0], load: [0], sources: [[], "TrafficSource"] },
  CompletedBackup: { markMillis: [0], bytes: [0], verified: [!1] },
  KeptBackups: { location: [""] },
  SqsMessage: { Attributes: [{}], MessageAttributes: [{}, "SqsMessageAttributeValue"] },
  CloudwatchMetricStat: { Metric: [null, "CloudwatchMetric"] },
  TrafficSource: { kind: [""], id: [""], percent: [0], name: [""] },
  CloudwatchMetric: { Dimensions: [[], "CloudwatchDimension"] },
  PauseQueueResult: { pause: [null, "Pause"], wasPaused: [!1] },
  PauseSubscriptionResult: { pause: [null, "Pause"], wasPaused: [!1] }
};

var shapes = SHAPES;
function fill(message, name) {
  for (let [member, [zero, inner]] of Object.entries(shapes[name] ?? {})) {
    let value = message[member];
    if (value === void 0)
      zero !== null && (message[member] = Array.isArray(zero) ? [] : typeof zero == "object" ? {} : zero);
    else if (inner)
      for (let each of zero === null ? [value] : Object.values(value)) fill(each, inner);
  }
}
function fillZeros(operation, answer) {
  let name = operation.replace(/^(.)(\w*)\./, (_3, first, rest) => first.toUpperCase() + rest);
  for (let service of ["", "Sqs", "Sns", "Cloudwatch"]) fill(answer, `${service}${name}Result`);
}

var ApiError = class extends Error {
  constructor(code, message, status) {
    super(message);
    this.code = code;
    this.status = status;
  }
  code;
  status;
};
function asApiError(thrown) {
  return thrown instanceof ApiError ? thrown : new ApiError("", thrown instanceof Error ? thrown.message : String(thrown), 400);
}
var chosenAccount = new URLSearchParams(globalThis.location?.search).get("account") ?? "", silentSinceMillis = cell(0), doubts = cell(0);
async function call(operation, request, signal) {
  let askedMillis = Date.now(), response, answer;
  try {
    response = await fetch(`api/${operation}`, {
      method: "POST",
      headers: {
        "Content-Type": "application/json",
        ...chosenAccount && { "tern-account": encodeURIComponent(chosenAccount) }
      },
      body: JSON.stringify(request),
      signal
    });
    let text = await response.text();
    answer = response.ok && !text ? {} : JSON.parse(text);
  } catch {
    throw signal?.reason?.name !== "AbortError" && silentSinceMillis.set(silentSinceMillis.get() || askedMillis), new ApiError("NoAnswer", "The node is not responding.", 0);
  }
  if (silentSinceMillis.set(0), !response.ok) {
    response.status === 401 && operation !== "GetSession" && doubts.set(doubts.get() + 1);
    let code = String(answer.__type ?? "").replace(/.*#/, "");
    throw new ApiError(code, explained(String(answer.message ?? code)), response.status);
  }
  return fillZeros(operation, answer), answer;
}

var EVERY_MILLIS = 5e3, PATIENCE_MILLIS = 1e4, paused = cell(!1), refreshes = cell(0), refreshAll = () => refreshes.set(refreshes.get() + 1);
function useLoad(key, load, { everyMillis = EVERY_MILLIS, keep = !1 } = {}) {
  let [last, setLast] = s2({}), [turn, setTurn] = s2(0), newest = _2(load);
  newest.current = load, d2(() => {
    if (key !== void 0)
      return repeat(async (stopped) => {
        try {
          let data = await newest.current(AbortSignal.any([stopped, AbortSignal.timeout(PATIENCE_MILLIS)]));
          return stopped.aborted || setLast({ key, data }), everyMillis;
        } catch (thrown) {
          let error = asApiError(thrown);
          return stopped.aborted || setLast((old) => ({ key, error, data: keep || old.key === key ? old.data : void 0 })), error.status === 403 ? 0 : everyMillis || error.status === 0 || error.status >= 429 ? EVERY_MILLIS : 0;
        }
      });
  }, [key, everyMillis, turn]);
  let current = last.key === key;
  return {
    data: current || keep ? last.data : void 0,
    error: current ? last.error : void 0,
    loading: !current && key !== void 0,
    refresh: () => setTurn((old) => old + 1)
  };
}
function usePoll(operation, request, options) {
  let key = request === void 0 ? void 0 : operation + JSON.stringify(request);
  return useLoad(key, (signal) => call(operation, request, signal), options);
}
function repeat(step) {
  let running, timer = 0, due = !1, stop = () => {
    running?.abort(), clearTimeout(timer);
  }, runIfSeen = () => due && !document.hidden && !paused.get() && run();
  async function run() {
    stop(), due = !1;
    let mine = new AbortController();
    running = mine;
    let afterMillis = await step(mine.signal);
    mine.signal.aborted || (running = void 0, afterMillis !== 0 && (timer = window.setTimeout(() => {
      due = !0, runIfSeen();
    }, afterMillis)));
  }
  let endings = [stop, paused.listen(runIfSeen), refreshes.listen(run)];
  return document.addEventListener("visibilitychange", runIfSeen), run(), () => {
    for (let end of endings) end();
    document.removeEventListener("visibilitychange", runIfSeen);
  };
}

var announcement = cell(void 0), announce = (text) => announcement.set({ text });
async function inSteps(steps) {
  let done = [];
  for (let [what, write] of steps.filter((step) => !!step))
    await write().catch((thrown) => {
      let error = asApiError(thrown);
      throw done.length && (error.message = `Saved ${done.join(", ")}, but stopped at ${what}. ${error.message}`, refreshAll()), error;
    }), done.push(what);
}
function useAct() {
  let [state, setState] = s2({ busy: !1 }), running = _2(!1);
  async function run(work) {
    if (running.current) return !1;
    running.current = !0, setState({ busy: !0 });
    try {
      let result = await work();
      return typeof result == "string" && announce(result), setState({ busy: !1 }), refreshAll(), !0;
    } catch (thrown) {
      let error = asApiError(thrown);
      return error.status === 0 && (error.message += " It may have carried out the request, so check before you repeat it."), setState({ busy: !1, error }), !1;
    } finally {
      running.current = !1;
    }
  }
  return { ...state, run, clearError: () => setState((old) => old.error ? { busy: old.busy } : old) };
}

var f3 = Symbol.for("pv"), o3 = 0;
function a3(t3, e3, n2, u3, a4, i3) {
  e3 || (e3 = {});
  var c3, l3, p3 = e3;
  if ("ref" in p3 && typeof t3 != "function") for (l3 in p3 = {}, e3) l3 == "ref" ? c3 = e3[l3] : p3[l3] = e3[l3];
  var s3 = { type: t3, props: p3, key: n2, ref: c3, __k: null, __: null, __b: 0, __e: null, __c: null, constructor: f3, __v: --o3, __i: -1, __u: 0 };
  return (a4 || i3) && (s3.__source = a4, s3.__self = i3), n.vnode && n.vnode(s3), s3;
}

var RING = "M8 1.75a6.25 6.25 0 1 0 0 12.5 6.25 6.25 0 0 0 0-12.5", PATHS = {
  overview: "M1.5 8.5h3L6.5 3l3 10 2-4.5h3",
  queue: "M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",
  topic: "M8 7.5v1M5.5 5.5a3.5 3.5 0 0 0 0 5M10.5 5.5a3.5 3.5 0 0 1 0 5M3.4 3.4a6.5 6.5 0 0 0 0 9.2M12.6 3.4a6.5 6.5 0 0 1 0 9.2",
  stream: "M2 4h8M12.5 4H14M2 8h3M7.5 8H14M2 12h6M10.5 12H14",
  schedule: `${RING}M8 4.5V8l2.5 1.5`,
  bus: "M1.5 8h13M4.5 8V3.5M11.5 8V3.5M8 8v4.5M3 3.5h3M10 3.5h3M6.5 12.5h3",
  alarm: "M2.5 11.5h11L12 9V6a4 4 0 0 0-8 0v3zM6.5 14h3",
  connector: "M6 1.5v3M10 1.5v3M3.5 4.5h9V7a4.5 4.5 0 0 1-9 0zM8 11.5v3",
  topology: "M1.5 6h4v4h-4zM10.5 2h4v4h-4zM10.5 10h4v4h-4zM5.5 8H8M10.5 4H8v8h2.5",
  cluster: "M2 2.5h12v4.5H2zM2 9h12v4.5H2zM4.5 4.75h.5M4.5 11.25h.5",
  accounts: "M2 2h5v5H2zM9 2h5v5H9zM2 9h5v5H2zM9 9h5v5H9z",
  message: "M2 3.5h12v9H2zM2 4.5l6 4.5 6-4.5",
  search: "M7 2.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9M10.5 10.5l3.5 3.5",
  plus: "M8 3v10M3 8h10",
  close: "M4 4l8 8M12 4l-8 8",
  check: "M3 8.5l3.5 3.5L13 4.5",
  up: "M4.5 10L8 6.5l3.5 3.5",
  down: "M4.5 6.5L8 10l3.5-3.5",
  right: "M6.5 4.5L10 8l-3.5 3.5",
  arrow: "M2.5 8h11M9.5 4l4 4-4 4",
  more: "M3 7.75h.5v.5H3zM7.75 7.75h.5v.5h-.5zM12.5 7.75h.5v.5h-.5z",
  send: "M14 2L9.5 14 7 9 2 6.5zM14 2L7 9",
  redrive: "M5.5 2.5l-3 3 3 3M2.5 5.5h7a4 4 0 0 1 0 8H6",
  refresh: "M13.5 2.5V6H10M13.2 6A5.5 5.5 0 1 0 13 10.5",
  trash: "M2.5 4.5h11M6 4.5V2h4v2.5M4 4.5l.5 9.5h7l.5-9.5",
  copy: "M5.5 5.5H14V14H5.5zM10.5 3V2H2v8.5h1",
  download: "M8 2v8M4.5 7L8 10.5 11.5 7M2.5 13.5h11",
  link: "M6 10l4-4M7 4l1-1a3.5 3.5 0 0 1 5 5l-1 1M9 12l-1 1a3.5 3.5 0 0 1-5-5l1-1",
  edit: "M11 2.5L13.5 5l-8 8-3 .5.5-3z",
  filter: "M2 3h12L9.5 8.5v5l-3-1.5V8.5z",
  pause: "M5.5 3.5v9M10.5 3.5v9",
  play: "M4.5 3l8.5 5-8.5 5z",
  theme: "M13.5 9.5A5.9 5.9 0 1 1 6.5 2.5a5.2 5.2 0 0 0 7 7",
  help: `${RING}M6.25 6.4A1.75 1.75 0 1 1 8 8.2v.6M8 11.2v.1`,
  info: `${RING}M8 7.5V11M8 5v.1`,
  lock: "M3 7h10v7H3zM5 7V5a3 3 0 0 1 6 0v2",
  user: "M8 2a3 3 0 1 0 0 6 3 3 0 0 0 0-6M2.5 14c1-4.5 10-4.5 11 0"
};
function Icon({ name }) {
  return a3("svg", { class: "icon", viewBox: "0 0 16 16", "aria-hidden": "true", children: a3("path", { d: PATHS[name] }) });
}

var classes = (...names) => names.filter(Boolean).join(" ");
function Button({ kind, small, icon, label, children, ...props }) {
  let looks = {
    class: classes("button", kind, small && "small", !children && "square"),
    "aria-label": label,
    title: label
  }, inside = a3($, { children: [
    icon && a3(Icon, { name: icon }),
    children
  ] });
  return props.href ? a3("a", { ...looks, href: props.href, children: inside }) : a3(
    "button",
    {
      ...looks,
      type: props.submit ? "submit" : "button",
      disabled: props.disabled,
      "aria-disabled": props.busy || void 0,
      "aria-pressed": props.pressed,
      autofocus: props.autofocus,
      onClick: (event) => props.busy ? event.preventDefault() : props.onClick?.(),
      children: inside
    }
  );
}
async function copy(text) {
  try {
    await navigator.clipboard.writeText(text), announce("Copied.");
  } catch {
    let put = (event) => {
      event.clipboardData?.setData("text/plain", text), event.preventDefault();
    };
    document.addEventListener("copy", put), announce(document.execCommand("copy") ? "Copied." : "The browser does not allow copying."), document.removeEventListener("copy", put);
  }
}
function CopyButton({ text, ...props }) {
  return a3(Button, { kind: "quiet", small: !0, icon: "copy", ...props, onClick: () => copy(text) });
}

var theme = remembered("theme", "system"), utc = remembered("utc", !1), singleKeys = remembered("singleKeys", !0);
function switchTheme() {
  let dark = theme.get() === "system" ? matchMedia("(prefers-color-scheme: dark)").matches : theme.get() === "dark";
  theme.set(dark ? "light" : "dark");
}

var count = (value) => String(Math.round(value)).replace(/\B(?=(\d{3})+$)/g, ","), plural = (value, one, many = one + (one.endsWith("s") ? "es" : "s")) => `${count(value)} ${value === 1 ? one : many}`, short = (value) => value < 10 ? String(Number(value.toFixed(1))) : count(value), rate = (perMinute) => perMinute > 0 && perMinute < 6 ? (perMinute / 60).toFixed(2) : short(perMinute / 60), percent = (part, whole) => `${whole ? Math.min(100, Math.floor(100 * part / whole)) : 0} %`;
function bytes(value) {
  let units = ["B", "KB", "MB", "GB", "TB"], power = Math.max(
    0,
    units.findLastIndex((_3, each) => value >= 1024 ** each)
  );
  return `${short(value / 1024 ** power)} ${units[power]}`;
}
var SPANS = [
  [86400, "d"],
  [3600, "h"],
  [60, "min"],
  [1, "s"]
];
function duration(seconds, units = 2) {
  let parts = [], rest = seconds;
  for (let [size, name] of SPANS.filter(([each]) => each <= seconds).slice(0, units))
    rest >= size && parts.push(`${Math.floor(rest / size)} ${name}`), rest %= size;
  return parts.join(" ") || "0 s";
}
function ago(millis, nowMillis = Date.now()) {
  let seconds = Math.trunc((nowMillis - millis) / 1e3);
  return seconds === 0 ? "just now" : seconds > 0 ? `${duration(seconds, 1)} ago` : `in ${duration(-seconds, 1)}`;
}
function iso(millis) {
  let behindMillis = utc.get() ? 0 : new Date(millis).getTimezoneOffset() * 6e4;
  return new Date(millis - behindMillis).toJSON() ?? "";
}
var clock = (millis, upTo = "seconds") => iso(millis).slice(11, { minutes: 16, seconds: 19, millis: 23 }[upTo]), moment = (millis) => iso(millis).slice(0, 23).replace("T", " ") + (utc.get() ? " UTC" : ""), dateTime = (millis) => moment(millis).replace(/\.\d+/, ""), withOwnTimes = (reason) => reason.replace(
  /\((\d\d)\/(\d\d)\/(\d\d) ([\d:]{8})\)/g,
  (_3, day, month, year, time) => `(${dateTime(Date.parse(`20${year}-${month}-${day}T${time}Z`))})`
), UNSEEN = /[\p{Cc}\p{Bidi_Control}\u200b\u2028\u2029\u2060\ufeff]/gu;
function visible(text, lines = !1) {
  return text.replace(UNSEEN, (character) => {
    if (lines && (character === `
` || character === "	")) return character;
    let code = character.charCodeAt(0);
    return code < 32 ? String.fromCharCode(9216 + code) : `‹U+${code.toString(16).toUpperCase().padStart(4, "0")}›`;
  });
}
var sentence = (words) => visible(capitalized(words)).replace(/\.?$/, "."), capitalized = (words) => words.charAt(0).toUpperCase() + words.slice(1);

var NO_SESSION = {
  mode: "metrics",
  closed: !1,
  signedIn: !1,
  name: "",
  account: "",
  region: "",
  clusterName: "",
  node: "",
  version: "",
  awsUrl: "",
  ready: !1,
  reason: "",
  lacksMailServer: !1
}, session = { ...NO_SESSION }, accounts = { home: "" }, accountLabel = ({ id, name }) => visible(name ? `${name} (${id})` : id), clusterName = () => session.clusterName || location.host, queueUrl = (name) => `${session.awsUrl}/${session.account}/${name}`, queueArn = (name) => `arn:aws:sqs:${session.region}:${session.account}:${name}`, topicArn = (name) => `arn:aws:sns:${session.region}:${session.account}:${name}`, streamArn = (name) => `arn:aws:kinesis:${session.region}:${session.account}:stream/${name}`;
function isOwn(arn) {
  let [, , service, region, account] = arn.split(":");
  return account === session.account && (service === "sqs" || !region || region === session.region);
}
var nameOf = (arnOrUrl) => arnOrUrl.replace(/.*[:/]/, "");
function useMay(resource, actions) {
  let everything = !session.closed && session.mode === "read-write", request = { resource, actions }, { data } = usePoll("May", everything ? void 0 : request, { everyMillis: 0 });
  return Object.assign((...asked) => everything || asked.every((action) => data?.allowed?.includes(action)), { known: everything || data !== void 0 });
}

function Field({
  label,
  hideLabel,
  hint,
  error,
  aside,
  disabled,
  children
}) {
  let id = j2();
  return a3("div", { class: "field", children: [
    a3("div", { class: hideLabel ? "unseen" : "field-head", children: [
      a3("label", { for: id, children: label }),
      aside
    ] }),
    children({ id, disabled, "aria-describedby": `${id}-hint`, "aria-invalid": !!error }),
    a3("div", { id: `${id}-hint`, class: "hint", children: error ? a3("span", { class: "bad", role: "alert", children: visible(error) }) : hint })
  ] });
}
function TextField(props) {
  let { value, placeholder, required, autofocus, autocomplete = "off", rows, min, max, suggestions } = props, shared = {
    value,
    placeholder,
    required,
    autofocus,
    autocomplete,
    onInput: (event) => props.onChange(event.currentTarget.value),
    spellcheck: !1,
    autocapitalize: "off"
  };
  return a3(Field, { ...props, children: (control) => rows ? a3("textarea", { ...control, ...shared, rows }) : a3("div", { class: "field-box", children: [
    a3(
      "input",
      {
        ...control,
        "aria-describedby": classes(props.unit && `${control.id}-unit`, control["aria-describedby"]),
        ...shared,
        type: props.type,
        min,
        max,
        list: suggestions && `${control.id}-list`
      }
    ),
    suggestions && a3("datalist", { id: `${control.id}-list`, children: suggestions.map((each) => a3("option", { value: each }, each)) }),
    props.unit && a3("span", { id: `${control.id}-unit`, class: "hint", children: props.unit })
  ] }) });
}
function SelectField(props) {
  return a3(Field, { ...props, children: (control) => a3("select", { ...control, value: props.value, onChange: (event) => props.onChange(event.currentTarget.value), children: props.options.map(([value, label]) => a3("option", { value, children: label }, value)) }) });
}
function Checkbox({ label, hideLabel, hint, disabled, value, onChange }) {
  return a3("label", { class: "check", children: [
    a3(
      "input",
      {
        type: "checkbox",
        checked: value,
        disabled,
        onChange: (event) => onChange(event.currentTarget.checked)
      }
    ),
    a3("span", { class: classes(hideLabel && "unseen"), children: [
      label,
      hint && a3("span", { class: "hint", children: hint })
    ] })
  ] });
}
function Choice({
  label,
  options,
  value,
  onChange
}) {
  return a3("fieldset", { class: "choice", "aria-label": label, children: options.map(([each, text]) => a3("button", { type: "button", "aria-pressed": each === value, onClick: () => onChange(each), children: text }, each)) });
}
var TYPING_MILLIS = 150;
function SearchField({ label, value, onChange }) {
  let [typed, setTyped] = s2(), timer = _2(0);
  y2(() => () => clearTimeout(timer.current), []);
  function type(text) {
    setTyped(text), clearTimeout(timer.current), timer.current = window.setTimeout(() => {
      onChange(text), setTyped(void 0);
    }, TYPING_MILLIS);
  }
  return a3("div", { class: "search", children: [
    a3(Icon, { name: "search" }),
    a3(
      "input",
      {
        type: "search",
        "aria-label": label,
        placeholder: label,
        spellcheck: !1,
        value: typed ?? value,
        onInput: (event) => type(event.currentTarget.value)
      }
    )
  ] });
}

var TONES = { WELL: "ok", LOOK: "warn", BAD: "bad" }, WORDS = { WELL: "Healthy", LOOK: "Warning", BAD: "Critical" }, SHAPES2 = { WELL: "M6 2a4 4 0 1 0 0 8 4 4 0 0 0 0-8", LOOK: "M6 1.8l4.6 8.2H1.4z", BAD: "M2.2 2.2h7.6v7.6H2.2z" };
function Status({ severity, children }) {
  return a3("span", { class: `status ${TONES[severity]}`, children: [
    a3("svg", { viewBox: "0 0 12 12", role: "img", "aria-label": WORDS[severity], "aria-hidden": !!children, children: a3("path", { d: SHAPES2[severity] }) }),
    children && a3("span", { children })
  ] });
}
function Badge({ tone, children }) {
  return a3("span", { class: classes("badge", tone), children });
}
function Text({ children }) {
  return a3("bdi", { children: visible(children) });
}
function Count({ value, format = count }) {
  return value === void 0 ? a3("span", { class: "muted", title: "Currently unavailable", children: "?" }) : a3("span", { class: value ? void 0 : "muted", children: format(value) });
}
function Rate({ perMinute }) {
  return a3($, { children: [
    a3(Count, { value: perMinute, format: rate }),
    perMinute !== void 0 && a3("span", { class: "unit", children: "/s" })
  ] });
}
function Time({ millis, children }) {
  return a3("time", { dateTime: new Date(millis).toJSON(), title: moment(millis), children: children ?? ago(millis) });
}
function Progress({ label, value, max, tone }) {
  return a3("progress", { class: tone, "aria-label": label, value, max: max || 1 });
}
function Sparkline({ values, label, tone }) {
  let shown = values.length > 1 ? values : [values[0] ?? 0, values[0] ?? 0], highest = Math.max(1, ...shown), line = shown.map((value, at) => `${(100 * at / (shown.length - 1)).toFixed(1)} ${(20 - 19 * value / highest).toFixed(1)}`).join("L");
  return a3("svg", { class: classes("spark", tone), viewBox: "0 0 100 20", preserveAspectRatio: "none", role: "img", "aria-label": label, children: [
    a3("path", { class: "spark-area", d: `M0 20L${line}V20z` }),
    a3("path", { class: "spark-line", d: `M${line}` })
  ] });
}

function Empty(props) {
  return a3("div", { class: "empty", children: [
    a3(Icon, { name: props.icon ?? "info" }),
    a3("h2", { children: props.title }),
    props.children && a3("p", { children: props.children }),
    props.actions && a3("div", { class: "row", children: props.actions })
  ] });
}
var SEVERITIES = { ok: "WELL", warn: "LOOK", bad: "BAD" };
function Notice({
  tone = "info",
  alert,
  actions,
  children
}) {
  return a3("div", { class: `notice ${tone}`, role: alert ? "alert" : void 0, children: [
    tone === "info" ? a3(Icon, { name: "info" }) : a3(Status, { severity: SEVERITIES[tone] }),
    a3("div", { class: "notice-text", children }),
    actions && a3("div", { class: "row", children: actions })
  ] });
}
function adviceFor({ status, code }) {
  return status === 0 ? "Check that the node is running, or open the console on another node." : /AccessDenied|Authorization/.test(code) ? "Ask your cluster administrator for this permission." : status >= 500 ? "Check the cluster's health on the Overview page." : "";
}
function ErrorNotice({ error, retry }) {
  return error ? a3(
    Notice,
    {
      tone: "bad",
      alert: !0,
      actions: retry && a3(Button, { small: !0, onClick: retry, children: "Try again" }),
      children: [
        a3("p", { children: visible(error.message) }),
        a3("p", { class: "muted", children: adviceFor(error) })
      ]
    }
  ) : null;
}
function Loading() {
  return a3("p", { class: "loading", children: "Loading…" });
}
function Loaded({ poll, children }) {
  let { data, error, refresh } = poll;
  return data === void 0 ? error ? a3(ErrorNotice, { error, retry: refresh }) : a3(Loading, {}) : a3($, { children: [
    error?.status !== 0 && a3(ErrorNotice, { error, retry: refresh }),
    a3("div", { class: classes("loaded", error && "stale"), children: children(data) })
  ] });
}

function useModal() {
  let ref = _2(null);
  return d2(() => {
    let dialog = ref.current;
    return dialog?.showModal(), () => dialog?.close();
  }, []), ref;
}
function Dialog({
  title,
  wide,
  onClose,
  onSubmit,
  onInput,
  footer,
  children
}) {
  return a3(
    "dialog",
    {
      ref: useModal(),
      class: classes("dialog", wide && "wide"),
      "aria-label": title,
      onClose: (event) => event.currentTarget.isConnected && onClose(),
      children: a3(
        "form",
        {
          onInput,
          onSubmit: (event) => {
            event.preventDefault(), onSubmit?.();
          },
          children: [
            a3("div", { class: "dialog-head", children: [
              a3("div", { children: [
                a3("h2", { children: visible(title) }),
                a3("p", { class: "hint", children: [
                  "Cluster ",
                  clusterName(),
                  accounts.visited && a3("strong", { children: [
                    ", account ",
                    accountLabel(accounts.visited)
                  ] })
                ] })
              ] }),
              a3(Button, { kind: "quiet", icon: "close", label: "Close", onClick: onClose })
            ] }),
            a3("div", { class: "dialog-body stack", children }),
            footer && a3("div", { class: "dialog-foot", children: footer })
          ]
        }
      )
    }
  );
}
function ActDialog({ button, danger, disabled, act: act2, children, ...dialog }) {
  let { run, busy, error, clearError } = useAct(), confirm = async () => await run(act2) && dialog.onClose(), footer = a3($, { children: [
    a3(ErrorNotice, { error }),
    a3(Button, { autofocus: danger, onClick: dialog.onClose, children: "Cancel" }),
    a3(
      Button,
      {
        kind: danger ? "danger" : "primary",
        submit: !danger,
        disabled,
        busy,
        onClick: danger ? confirm : void 0,
        children: button
      }
    )
  ] });
  return a3(Dialog, { ...dialog, footer, onInput: clearError, onSubmit: danger ? void 0 : confirm, children });
}
function TypeNameDialog({ name, children, ...dialog }) {
  let [typed, setTyped] = s2("");
  return a3(ActDialog, { ...dialog, danger: !0, disabled: dialog.disabled || typed !== name, children: [
    children,
    a3(
      TextField,
      {
        label: a3($, { children: [
          "Type ",
          a3("code", { children: visible(name) }),
          " to confirm"
        ] }),
        value: typed,
        onChange: setTyped
      }
    )
  ] });
}

function lazy(load) {
  let Part;
  return function(props) {
    let [state, setState] = s2("loading");
    return d2(() => {
      Part || load().then(
        (loaded) => {
          Part = loaded, setState("loaded");
        },
        () => setState("failed")
      );
    }, []), Part ? a3(Part, { ...props }) : state === "loading" ? a3(Loading, {}) : a3(
      Notice,
      {
        tone: "warn",
        actions: a3(Button, { small: !0, onClick: () => location.reload(), children: "Reload" }),
        children: "This part of the console could not be loaded. The node is unreachable or has been upgraded."
      }
    );
  };
}

var GAP_PIXELS = 4;
function Menu({ label, icon, children }) {
  let id = j2(), [open, setOpen] = s2(!1), button = _2(null), list = _2(null);
  return d2(() => {
    let [anchor, menu] = [button.current, list.current];
    if (!open || !anchor || !menu) return;
    let place = () => {
      let { top, bottom, right } = anchor.getBoundingClientRect(), below = bottom + menu.offsetHeight + GAP_PIXELS < innerHeight;
      menu.style.top = `${scrollY + (below ? bottom + GAP_PIXELS : top - menu.offsetHeight - GAP_PIXELS)}px`, menu.style.left = `${Math.max(GAP_PIXELS, right - menu.offsetWidth)}px`;
    }, sizes = new ResizeObserver(place);
    return sizes.observe(menu), () => sizes.disconnect();
  }, [open]), a3($, { children: [
    a3(
      "button",
      {
        ref: button,
        type: "button",
        class: classes("button", icon && "quiet square"),
        popovertarget: id,
        "aria-label": label,
        title: icon && label,
        children: [
          !icon && label,
          a3(Icon, { name: icon ?? "down" })
        ]
      }
    ),
    a3(
      "div",
      {
        ref: list,
        id,
        class: "menu",
        popover: "auto",
        onBeforeToggle: (event) => setOpen(event.newState === "open"),
        children: open && children
      }
    )
  ] });
}
function MenuItem(props) {
  return a3(
    "button",
    {
      type: "button",
      class: classes(props.danger && "bad"),
      onClick: (event) => {
        event.currentTarget.closest("[popover]")?.hidePopover(), props.onClick();
      },
      children: [
        props.icon && a3(Icon, { name: props.icon }),
        props.children
      ]
    }
  );
}

function Page({ title, parent, about, actions, children }) {
  return y2(() => {
    let account = accounts.visited?.name || accounts.visited?.id || "";
    document.title = [visible(title), visible(account), session.clusterName, "Tern"].filter(Boolean).join(" · ");
  }, [title]), a3("div", { class: "page stack", children: [
    a3("header", { class: "page-head", children: [
      a3("div", { class: "row", children: [
        parent && a3("a", { class: "page-parent", href: parent.href, children: parent.label }),
        a3("h1", { children: visible(title) }),
        about && a3("div", { class: "row muted", children: about })
      ] }),
      actions && a3("div", { class: "row", children: actions })
    ] }),
    children
  ] });
}
function Tabs({ label, tabs }) {
  return a3("nav", { class: "tabs", "aria-label": label, children: tabs.map((tab) => a3("a", { href: tab.href, "aria-current": tab.current ? "page" : void 0, children: tab.label }, tab.label)) });
}
function Card({ title, about, actions, flush, footer, children }) {
  return a3("section", { class: "card", "aria-label": title, children: [
    (title || actions) && a3("header", { children: [
      title && a3("h2", { children: title }),
      about && a3("span", { class: "muted", children: about }),
      actions && a3("div", { class: "row end", children: actions })
    ] }),
    flush ? children : a3("div", { class: "card-body stack", children }),
    footer && a3("footer", { children: footer })
  ] });
}
function Stats({ children }) {
  return a3("dl", { class: "stats", children });
}
function Stat({
  label,
  note,
  children
}) {
  return a3("div", { children: [
    a3("dt", { children: label }),
    a3("dd", { class: "stat", children }),
    note && a3("dd", { class: "hint", children: note })
  ] });
}
function Facts({ children }) {
  return a3("dl", { class: "facts", children });
}
function Fact({ label, children }) {
  return a3($, { children: [
    a3("dt", { children: label }),
    a3("dd", { children })
  ] });
}
function Code({ text, copy: copy2 }) {
  return a3("div", { class: classes("code", copy2 && "copies"), children: [
    a3("pre", { children: visible(text, !0) }),
    copy2 && a3(CopyButton, { text, label: copy2 })
  ] });
}

function QueueField({ fits = () => !0, ...field }) {
  let request = field.disabled ? void 0 : { contains: field.value.slice(0, 80) }, { data } = usePoll("ListQueueFigures", request, { everyMillis: 0, keep: !0 });
  return a3(TextField, { ...field, suggestions: data?.queues.map((queue) => queue.name).filter(fits) ?? [] });
}

function href(path, params = {}) {
  let given = Object.entries(params).flatMap(([name, value]) => value ? [[name, String(value)]] : []);
  return `#/${path.map(encodeURIComponent).join("/")}${given.length ? `?${new URLSearchParams(given)}` : ""}`;
}
function parseRoute(hash) {
  let [path = "", ...query] = hash.replace(/^#/, "").split("?"), params = Object.fromEntries(new URLSearchParams(query.join("?")));
  try {
    return { path: path.split("/").filter(Boolean).map(decodeURIComponent), params };
  } catch {
    return { path: [path], params };
  }
}
var queueHref = (name, tab, params) => href(tab ? ["queues", name, tab] : ["queues", name], params), topicHref = (name, params) => href(["topics", name], params), streamHref = (name, tab, params) => href(tab ? ["streams", name, tab] : ["streams", name], params), accountHref = (account, view = "#/") => `./${account && `?${new URLSearchParams({ account })}`}${view}`, topologyHref = (aroundArn) => href(["topology"], { around: aroundArn }), pageOf = (text) => /^\d{1,6}$/.test(text ?? "") ? Number(text) : 0;

var route = cell(parseRoute(location.hash));
addEventListener("hashchange", () => route.set(parseRoute(location.hash)));
var useRoute = () => useCell(route);
function go(target, how = "push") {
  target !== location.hash && (history[`${how}State`](null, "", target), route.set(parseRoute(target)));
}
var hrefWith = (params) => href(route.get().path, { ...route.get().params, ...params }), setParams = (params, how) => go(hrefWith(params), how);

var ROW_OPENER = "td:not(.cell-actions) :is(a, button)";
function openRow({ target, currentTarget }) {
  target.closest("a, button, label, dialog, .cell-select, .cell-actions") || String(getSelection()) || currentTarget.querySelector(ROW_OPENER)?.click();
}
var looksOf = ({ kind, hide }) => classes(kind && `cell-${kind}`, hide && `hide-${hide}`);
function Heading({ column }) {
  let { label, kind, sorted, onSort } = column;
  return a3("th", { scope: "col", class: looksOf(column), "aria-sort": sorted, children: onSort ? a3("button", { type: "button", onClick: onSort, children: [
    label,
    a3(Icon, { name: sorted === "ascending" ? "up" : "down" })
  ] }) : a3("span", { class: classes(kind === "actions" && "unseen"), children: label }) });
}
var cellsOf = (row, columns2, spans) => (spans ? columns2.slice(0, 1) : columns2).map((column) => a3("td", { class: looksOf(column), colSpan: spans ? columns2.length : void 0, children: column.cell(row) }, column.label)), noteRow = (key, columns2, note) => note && a3("tr", { children: a3("td", { class: "cell-wrap cell-note", colSpan: columns2, children: note }) }, `${key} note`);
function Table({
  label,
  columns: columns2,
  rows,
  rowKey,
  current,
  selection,
  empty,
  note,
  spans
}) {
  if (rows.length === 0 && empty) return a3($, { children: empty });
  let shown = columns2.filter((column) => column !== !1), selectable = (all) => all.filter((row) => selection?.allows?.(row) ?? !0).map(rowKey), box = (name, keys) => selection && a3(
    Checkbox,
    {
      hideLabel: !0,
      disabled: keys.length === 0,
      label: `Select ${name}`,
      value: keys.length > 0 && keys.every((key) => selection.keys.includes(key)),
      onChange: (on) => selection.onChange([...selection.keys.filter((key) => !keys.includes(key)), ...on ? keys : []])
    }
  );
  return a3("div", { class: "table", tabIndex: 0, children: a3("table", { "aria-label": label, children: [
    a3("thead", { children: a3("tr", { children: [
      selection && a3("th", { class: "cell-select", children: box("all", selectable(rows)) }),
      shown.map((column) => a3(Heading, { column }, column.label))
    ] }) }),
    a3("tbody", { children: rows.flatMap((row) => [
      a3("tr", { "aria-current": rowKey(row) === current || void 0, onClick: openRow, children: [
        selection && a3("td", { class: "cell-select", children: box(String(rowKey(row)), selectable([row])) }),
        cellsOf(row, shown, spans?.(row))
      ] }, rowKey(row)),
      noteRow(rowKey(row), shown.length, note?.(row))
    ]) })
  ] }) });
}
var PAGE_ROWS = 100;
function Pager({ page, total, onChange }) {
  let last = Math.min(total, (page + 1) * PAGE_ROWS);
  return a3($, { children: [
    a3("span", { class: "muted", children: [
      count(Math.min(last, page * PAGE_ROWS + 1)),
      " to ",
      count(last),
      " of ",
      count(total)
    ] }),
    a3("div", { class: "row end", children: [
      a3(Button, { small: !0, busy: page === 0, onClick: () => onChange(page - 1), children: "Previous" }),
      a3(Button, { small: !0, busy: last >= total, onClick: () => onChange(page + 1), children: "Next" })
    ] })
  ] });
}
var pager = (page, total) => (total > PAGE_ROWS || page > 0) && a3(Pager, { page, total, onChange: (next) => setParams({ page: next }) });

function Health({ overview: { data, error } }) {
  return error?.status === 0 ? a3("a", { class: "health bad", href: "#/", children: a3(Status, { severity: "BAD", children: "Not responding" }) }) : error || !data ? null : a3("a", { class: `health ${TONES[data.severity]}`, href: "#/", title: data.sentence, children: a3(Status, { severity: data.severity, children: WORDS[data.severity] }) });
}
var signOut = () => call("SignOut", {}).then(
  () => location.reload(),
  (thrown) => announce(`Sign-out failed. ${asApiError(thrown).message}`)
);
function Bar({ overview, onOpen }) {
  let isPaused = useCell(paused), { visited } = accounts;
  return a3("header", { class: "bar", children: [
    a3("strong", { class: classes("cut", visited && "hide-narrow"), children: clusterName() }),
    visited && a3("strong", { class: "cut bar-account", title: `Account ${visited.id}`, children: a3(Text, { children: visited.name || visited.id }) }),
    a3(Health, { overview }),
    session.mode !== "read-write" && a3("span", { class: "hide-narrow", children: a3(Badge, { children: session.mode === "read-only" ? "Read-only" : "Metrics only" }) }),
    a3("button", { type: "button", class: "button bar-search", "aria-label": "Search", onClick: () => onOpen("palette"), children: [
      a3(Icon, { name: "search" }),
      a3("span", { class: "grow hide-narrow", children: "Search" }),
      a3("kbd", { class: "hide-narrow", children: "/" })
    ] }),
    a3(
      Button,
      {
        kind: "quiet",
        icon: isPaused ? "play" : "pause",
        label: "Pause",
        pressed: isPaused,
        onClick: () => paused.set(!isPaused)
      }
    ),
    a3("span", { class: "hide-narrow", children: a3(Button, { kind: "quiet", label: "Show times in UTC", pressed: utc.get(), onClick: () => utc.set(!utc.get()), children: "UTC" }) }),
    a3("span", { class: "hide-narrow", children: a3(Button, { kind: "quiet", icon: "theme", label: "Switch theme", onClick: switchTheme }) }),
    a3(Button, { kind: "quiet", icon: "help", label: "Shortcuts and preferences", onClick: () => onOpen("help") }),
    session.signedIn && a3(Menu, { icon: "user", label: `Signed in as ${session.name}`, children: [
      a3("p", { class: "muted", children: [
        session.name,
        ", account ",
        accounts.home
      ] }),
      a3(MenuItem, { icon: "lock", onClick: signOut, children: "Sign out" })
    ] })
  ] });
}

var PLACES = [
  { path: "", label: "Overview", icon: "overview", key: "o", needs: [] },
  { path: "queues", label: "Queues", icon: "queue", key: "q", needs: [] },
  { path: "topics", label: "Topics", icon: "topic", key: "t", needs: ["sns:ListTopics"] },
  { path: "streams", label: "Streams", icon: "stream", key: "s", needs: ["kinesis:ListStreams"] },
  { path: "schedules", label: "Schedules", icon: "schedule", key: "h", needs: ["scheduler:ListSchedules"] },
  { path: "buses", label: "Buses", icon: "bus", key: "b", needs: [] },
  { path: "alarms", label: "Alarms", icon: "alarm", key: "m", needs: ["cloudwatch:DescribeAlarms"] },
  { path: "connectors", label: "Connectors", icon: "connector", key: "n", needs: [] },
  {
    path: "topology",
    label: "Topology",
    icon: "topology",
    key: "p",
    needs: ["sqs:ListQueues", "sns:ListSubscriptions"]
  },
  { path: "accounts", label: "Accounts", icon: "accounts", key: "e", needs: [] },
  { path: "cluster", label: "Cluster", icon: "cluster", key: "c", needs: ["tern:DescribeCluster"] },
  { path: "links", label: "Links", icon: "link", key: "l", needs: ["tern:DescribeLinks"] },
  { path: "access", label: "Access", icon: "lock", key: "a", needs: ["tern:DescribeAccess"] },
  { path: "audit", label: "Audit", icon: "user", key: "u", needs: ["tern:DescribeAudit"] }
];

var KEYS = [
  ["/", "Search"],
  ["j k", "Next or previous row"],
  ["Enter", "Open the row"],
  ["Esc", "Close"],
  ["r", "Refresh now"]
], THEMES = [
  ["system", "System"],
  ["light", "Light"],
  ["dark", "Dark"]
];
function Keys({ list }) {
  return a3(Facts, { children: list.map(([keys = "", what]) => a3(
    Fact,
    {
      label: a3("span", { class: "row", children: keys.split(" ").map((key) => a3("kbd", { children: key }, key)) }),
      children: what
    },
    keys
  )) });
}
function Help({ onClose }) {
  let about = a3("p", { class: "hint grow", children: [
    "Tern ",
    session.version,
    " on ",
    session.node,
    ", console mode “",
    session.mode,
    "”"
  ] });
  return a3(Dialog, { title: "Shortcuts and preferences", onClose, footer: about, children: [
    a3("div", { class: "fields", children: [
      a3(Keys, { list: KEYS }),
      a3(Keys, { list: PLACES.map((place) => [`g ${place.key}`, place.label]) })
    ] }),
    a3("h3", { children: "Preferences for this browser" }),
    a3(Choice, { label: "Theme", options: THEMES, value: useCell(theme), onChange: theme.set }),
    a3(Checkbox, { label: "Show times in UTC", value: useCell(utc), onChange: utc.set }),
    a3(
      Checkbox,
      {
        label: "Single-key shortcuts",
        hint: "If you turn these off, you can still search with Ctrl-K and navigate with Tab.",
        value: useCell(singleKeys),
        onChange: singleKeys.set
      }
    )
  ] });
}

function stepThrough(items, by) {
  let at = items.findIndex((item) => item.contains(document.activeElement));
  return items[at < 0 ? 0 : at + by];
}
function stepRow(by) {
  let rows = [...document.querySelectorAll(`main tbody tr:has(${ROW_OPENER})`)];
  stepThrough(rows, by)?.querySelector(ROW_OPENER)?.focus();
}
function actOf(event, afterG, open) {
  let { key } = event, target = event.target;
  if (event.defaultPrevented || event.altKey || document.querySelector(":modal")) return;
  if (event.ctrlKey || event.metaKey) return key === "k" ? () => open("palette") : void 0;
  let menu = document.querySelector(":popover-open");
  if (menu) {
    let by = { ArrowDown: 1, ArrowUp: -1 }[key];
    return by ? () => stepThrough([...menu.querySelectorAll("button")], by)?.focus() : void 0;
  }
  if (!singleKeys.get() || isTyping(target)) return;
  let place = afterG && PLACES.find((each) => each.key === key);
  return place ? () => go(`#/${place.path}`) : {
    "/": () => open("palette"),
    "?": () => open("help"),
    r: refreshAll,
    j: () => stepRow(1),
    k: () => stepRow(-1),
    // Where a row is open, the key belongs to what shows it.
    Escape: document.querySelector("tr[aria-current]") ? void 0 : () => target.closest(".table")?.focus()
  }[key];
}
var isTyping = (target) => target.matches("input:not([type=checkbox]), textarea, select");
function listenToKeys(open) {
  let afterG = !1;
  function pressed(event) {
    let act2 = actOf(event, afterG, open);
    afterG = event.key === "g" && !isTyping(event.target), act2 && (event.preventDefault(), act2());
  }
  return addEventListener("keydown", pressed), () => removeEventListener("keydown", pressed);
}

function OtherAccounts({ totals, what, unlinked }) {
  if (!totals?.otherAccounts) return null;
  let others = plural(totals.otherAccounts, "other account");
  return a3("p", { class: "hint", children: [
    what,
    " leaves out ",
    unlinked ? others : a3("a", { href: "#/accounts", children: others }),
    ", with",
    " ",
    plural(totals.otherQueues, "queue"),
    " and ",
    plural(totals.otherMessages, "message"),
    "."
  ] });
}

var PAGES = {
  sqs: ["queue", queueHref],
  sns: ["topic", topicHref],
  kinesis: ["stream", streamHref],
  "scheduler schedule-group": ["schedule", (name) => href(["schedules", name])],
  "scheduler schedule": ["schedule", (path) => href(["schedules", ...path.split("/")])],
  "events event-bus": ["bus", (name) => href(["buses", name])],
  "events rule": ["filter", (path) => href(["buses", ...["default", ...path.split("/")].slice(-2)])],
  cloudwatch: ["alarm", (name) => href(["alarms", name])]
};
function endOf(address) {
  let [start, , service = "", , , ...rest] = address.split(":");
  if (start !== "arn") return { name: address, icon: "link" };
  let [, type, path = ""] = /^(?:([a-z-]+)[:/])?(.*)/s.exec(rest.join(":")) ?? [], resource = service === "kinesis" ? path.replace(/\/consumer\/.*/, "") : path, [icon, page] = PAGES[`${service} ${type}`] ?? PAGES[service] ?? ["connector"];
  return { name: service === "s3" ? `s3://${resource}` : resource, icon, href: page?.(resource) };
}
var resourceHref = (arn) => endOf(arn).href ?? href(["connectors", arn]), typeOf = (arn) => arn.split(/[:/]/)[5]?.replaceAll("-", " "), isApplication = (arn) => /^arn:[^:]*:sns:[^:]*:[^:]*:app\//.test(arn) && isOwn(arn), troubleHref = (arn) => resourceHref(arn) + (arn.includes(":schedule-group/") ? "?view=failing" : "");

var OF_EACH_KIND = 6, UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i, act = (icon, label, run) => ({ icon, label, note: "", run }), link = (icon, label, note, to) => ({
  icon,
  label,
  note,
  to,
  run: () => go(to)
}), CREATIONS = [
  ["sqs:CreateQueue", "queue", "#/queues?new=true"],
  ["sns:CreateTopic", "topic", "#/topics?act=new"],
  ["kinesis:CreateStream", "stream", "#/streams?act=new"],
  ["scheduler:CreateSchedule", "schedule", "#/schedules?act=new-schedule"],
  ["events:CreateEventBus", "bus", "#/buses?act=new-bus"],
  ["events:PutRule", "rule", "#/buses?act=new-rule"],
  ["cloudwatch:PutMetricAlarm", "alarm", "#/alarms?act=new-alarm"]
];
function useEntries(contains, places) {
  let may = useMay("", ["sqs:ListQueues", "scheduler:ListSchedules", ...CREATIONS.map(([action]) => action)]), once = { everyMillis: 0, keep: !0 }, queues = usePoll("ListQueueFigures", contains && may("sqs:ListQueues") ? { contains } : void 0, once), listed = usePoll(
    "ListResources",
    contains ? { contains, withoutStatus: !0, exceptType: "AWS::SQS::Queue" } : void 0,
    once
  ), isName = /^[\w.-]{1,64}$/.test(contains) && may("scheduler:ListSchedules"), schedules = usePoll("scheduler.ListOccurrences", isName ? { namePrefix: contains } : void 0, once), { types = [], resources = [] } = listed.data ?? {}, best = (found = []) => found.toSorted((a4, b2) => a4.name.length - b2.name.length).slice(0, contains ? OF_EACH_KIND : 0), entries = [
    ...best(queues.data?.queues).map(
      ({ name, unknown, visible: visible2 }) => link("queue", name, `Queue, ${unknown ? "?" : count(visible2)} ready`, queueHref(name))
    ),
    ...types.flatMap(({ type }) => best(resources.filter((each) => each.type === type))).map(({ arn, name, noun }) => link(endOf(arn).icon, name, capitalized(noun), resourceHref(arn))),
    ...best(schedules.data?.schedules).map(
      ({ groupName, name }) => link("schedule", name, `Schedule in ${groupName}`, href(["schedules", groupName, name]))
    ),
    ...places.map((place) => link(place.icon, place.label, "Page", `#/${place.path}`)),
    ...CREATIONS.filter(([action]) => may(action)).map(([, noun, to]) => link("plus", `Create ${noun}`, "", to)),
    act("pause", paused.get() ? "Resume" : "Pause", () => paused.set(!paused.get())),
    act("theme", "Switch theme", switchTheme),
    act("refresh", utc.get() ? "Show local times" : "Show times in UTC", () => utc.set(!utc.get()))
  ].filter(
    (entry) => UUID.test(contains) && entry.to?.endsWith(contains) || entry.label.toLowerCase().includes(contains.toLowerCase())
  );
  UUID.test(contains) && entries.push(link("message", `Trace message ${contains}`, "", href(["trace", contains]))), contains && may.known && !may("sqs:ListQueues") && entries.push(link("queue", contains, "Queue", queueHref(contains)));
  let loading = !may.known || queues.loading || listed.loading || schedules.loading && !entries[0], manual = `manual/#/?s=${encodeURIComponent(contains)}`;
  return contains && entries.push(act("help", `Search the manual for ${contains}`, () => location.assign(manual))), { entries, loading };
}
function Palette({ places, totals, onClose }) {
  let [text, setText] = s2(""), [position, setPosition] = s2(0), [entered, setEntered] = s2(!1), { entries, loading } = useEntries(text.trim(), places), at = Math.min(position, entries.length - 1);
  function choose(entry) {
    onClose(), entry.run();
  }
  y2(() => {
    !entered || loading || (setEntered(!1), entries[at] && choose(entries[at]));
  }, [entered, loading]), y2(() => {
    document.getElementById(`found-${at}`)?.scrollIntoView({ block: "nearest" });
  }, [at]);
  function pressed(event) {
    let by = { ArrowDown: 1, ArrowUp: -1, Enter: 0 }[event.key];
    by !== void 0 && (event.preventDefault(), by === 0 ? setEntered(!0) : setPosition((at + by + entries.length) % entries.length || 0));
  }
  return a3(
    "dialog",
    {
      ref: useModal(),
      class: "palette",
      "aria-label": "Search",
      closedby: "any",
      onClose: (event) => event.currentTarget.isConnected && onClose(),
      children: [
        a3(
          "input",
          {
            role: "combobox",
            "aria-label": "Search",
            "aria-controls": "found",
            "aria-expanded": at >= 0,
            "aria-activedescendant": at < 0 ? void 0 : `found-${at}`,
            placeholder: "Search resources and actions, or paste a message ID",
            maxLength: 80,
            spellcheck: !1,
            value: text,
            onKeyDown: pressed,
            onInput: (event) => {
              setText(event.currentTarget.value), setPosition(0);
            }
          }
        ),
        a3("div", { id: "found", role: "listbox", "aria-label": "Results", hidden: at < 0, children: entries.map((entry, each) => a3(
          "button",
          {
            id: `found-${each}`,
            type: "button",
            role: "option",
            tabIndex: -1,
            "aria-selected": each === at,
            onPointerMove: () => setPosition(each),
            onClick: () => choose(entry),
            children: [
              a3(Icon, { name: entry.icon }),
              a3("span", { class: "cut", children: visible(entry.label) }),
              a3("span", { class: "hint end", children: entry.note })
            ]
          },
          each
        )) }),
        text && a3(OtherAccounts, { totals, what: "This search", unlinked: !0 }),
        a3("p", { class: "hint", children: "↑ ↓ to select · Enter to open · Esc to close" })
      ]
    }
  );
}

function Brand() {
  return a3("div", { class: "brand", children: [
    a3("img", { src: "icon.svg", alt: "", width: 24, height: 24 }),
    "Tern"
  ] });
}
function Porch({ title, hint, children }) {
  return y2(() => {
    document.title = `${title} · Tern`, document.querySelector("input")?.focus();
  }, [title]), a3("main", { class: "porch stack", children: [
    a3(Brand, {}),
    a3("div", { class: "card stack", children: [
      a3("div", { children: [
        a3("h1", { children: title }),
        a3("p", { class: "muted", children: [
          "Cluster ",
          clusterName()
        ] })
      ] }),
      children
    ] }),
    a3("p", { class: "hint", children: hint })
  ] });
}
function SignIn({ ended }) {
  let [accessKey, setAccessKey] = s2(""), [secret, setSecret] = s2(""), { run, busy, error } = useAct();
  function submit(event) {
    event.preventDefault(), run(() => call("SignIn", { accessKey: accessKey.trim(), secret }));
  }
  return isSecureContext ? a3(
    Porch,
    {
      title: "Sign in",
      hint: "Sign in with an access key for this cluster. The console does not store your secret access key.",
      children: a3("form", { class: "stack", onSubmit: submit, children: [
        ended && a3(Notice, { alert: !0, children: "Your session has ended. That happens after 12 hours, or when its access key is disabled, deleted or changed." }),
        a3(TextField, { label: "Access key ID", required: !0, autocomplete: "username", value: accessKey, onChange: setAccessKey }),
        a3(
          TextField,
          {
            label: "Secret access key",
            type: "password",
            required: !0,
            autocomplete: "current-password",
            value: secret,
            onChange: setSecret
          }
        ),
        error && a3(Notice, { tone: "bad", alert: !0, children: error.message }),
        a3(Button, { kind: "primary", submit: !0, busy, children: "Sign in" })
      ] })
    }
  ) : a3(Porch, { title: "Signing in needs HTTPS", hint: "This connection is not encrypted, so others could read your secret.", children: a3("p", { children: [
    "Start the node with ",
    a3("code", { children: "--tls-admin" }),
    ", use a proxy with TLS, or open the console at localhost through a tunnel."
  ] }) });
}
function NoEntry({ poll }) {
  return a3(
    Porch,
    {
      title: "You cannot open this account",
      hint: "To work in another account, you need tern:ActInAccount for it, and sqs:ListQueues.",
      children: [
        a3("p", { children: [
          "The address is for the account ",
          a3(Text, { children: chosenAccount }),
          "."
        ] }),
        a3(ErrorNotice, { error: poll.error }),
        a3(Button, { kind: "primary", href: accountHref("", "#/accounts"), children: "Back to your own account" })
      ]
    }
  );
}
function Waiting({ poll }) {
  return useLoad("again", async () => poll.refresh()), a3(
    Porch,
    {
      title: session.node ? `Node ${session.node} is not ready` : "The console is not available yet",
      hint: "The console opens automatically when the node is ready.",
      children: [
        a3(ErrorNotice, { error: poll.error }),
        session.reason && a3(Code, { text: session.reason })
      ]
    }
  );
}

var Plot = lazy(async () => (await import("./plot.js")).Plot), valuesOf = (series, figure) => Object(series)[figure] ?? [], lengthOf = (series, [chart]) => valuesOf(series, chart?.lines[0]?.[0] ?? "").length, ROUND = Array.from({ length: 12 }, (_3, power) => [1, 2, 5].map((each) => each * 10 ** power)).flat(), LEVELS = {
  title: "Messages in queue",
  lines: [
    ["visible", "Ready"],
    ["inFlight", "In flight"]
  ],
  format: count,
  steps: ROUND
}, RATES = {
  title: "Messages per second",
  lines: [
    ["sent", "Sent"],
    ["received", "Received"],
    ["deleted", "Deleted"]
  ],
  format: rate,
  steps: ROUND.map((each) => each * 6)
}, AGE = {
  title: "Age of oldest message",
  lines: [["oldestSeconds", "Age"]],
  format: (seconds) => duration(seconds),
  steps: [1, 2, 5, 10, 20, ...[1, 2, 5, 10, 20, 60, 120, 360, 720, 1440, 2880, 10080].map((minutes) => minutes * 60)]
}, TABLE_ROWS = 12, millisAt = (series, at) => series.firstMillis + at * series.stepMillis, RANGES = [
  ["", "1 hour"],
  ["day", "24 hours"]
];
function Charts({
  series,
  charts,
  hasDay
}) {
  let [asTable, setAsTable] = s2(!1), range = useRoute().params.range === "day" && hasDay ? "day" : "", title = range ? "Last 24 hours" : "Last hour", ranges = hasDay && a3(
    Choice,
    {
      label: "Time range",
      options: RANGES,
      value: range,
      onChange: (next) => setParams({ range: next }, "replace")
    }
  );
  return !series || lengthOf(series, charts) < 2 ? a3(Card, { title, actions: ranges, children: a3("p", { class: "charts-none muted", children: [
    "No data yet. Charts appear ",
    range ? "within five minutes of" : "shortly after",
    " the first message."
  ] }) }) : a3(
    Card,
    {
      flush: !0,
      title,
      about: `since ${range ? moment(series.firstMillis).slice(0, 16) : clock(series.firstMillis, "minutes")}`,
      actions: a3($, { children: [
        ranges,
        a3(Button, { small: !0, kind: "quiet", pressed: asTable, onClick: () => setAsTable(!asTable), children: "View as table" })
      ] }),
      children: asTable ? a3(Readings, { series, charts }) : a3("div", { class: "charts", children: charts.map((chart) => a3("figure", { children: a3(Plot, { series, chart }) }, chart.title)) })
    }
  );
}
function Readings({ series, charts }) {
  let step = Math.ceil(lengthOf(series, charts) / TABLE_ROWS), rows = [...Array(lengthOf(series, charts)).keys()].reverse().filter((_3, back) => back % step === 0), columns2 = charts.flatMap(
    (chart) => chart.lines.map(
      ([figure, label]) => ({
        label: chart.format === rate ? `${label}/s` : label,
        kind: "number",
        cell: (at) => series.gaps?.includes(at) ? "–" : chart.format(valuesOf(series, figure)[at] ?? 0)
      })
    )
  );
  return a3(
    Table,
    {
      label: "Chart data",
      rows,
      rowKey: (at) => at,
      columns: [{ label: "Time", cell: (at) => clock(millisAt(series, at)) }, ...columns2]
    }
  );
}

function useSenders(to) {
  let { data, error } = usePoll("ListRoutes", { to }, { everyMillis: 0 }), having = (end) => (data?.senders ?? []).map((sender) => ({
    ...sender,
    routes: sender.routes.filter((route2) => endOf(route2[end]).href === endOf(to).href)
  })).filter(({ routes }) => routes.length > 0);
  return { direct: having("target"), deadLetters: having("deadLetterQueue"), incomplete: !!error || data?.incomplete };
}
function SenderList({ senders }) {
  return senders.map(({ arn, noun, name, routes }) => {
    let schedules = routes.reduce((sum, route2) => sum + route2.schedules, 0), words = schedules ? plural(schedules, "schedule") : routes[0]?.condition;
    return a3("p", { children: [
      capitalized(noun),
      " ",
      isOwn(arn) ? a3("a", { href: resourceHref(arn), children: a3(Text, { children: name }) }) : a3(Text, { children: `${name} in ${arn.split(":")[3]}` }),
      " ",
      words && a3("span", { class: "muted", children: [
        "· ",
        a3(Text, { children: words })
      ] })
    ] }, arn);
  });
}
function SendersWarning({ arn }) {
  let { direct, deadLetters, incomplete } = useSenders(arn), warning = (heading, senders) => senders.length > 0 && a3(Notice, { tone: "warn", children: [
    a3("strong", { children: heading }),
    a3(SenderList, { senders })
  ] });
  return a3($, { children: [
    warning("Deliveries from these will fail:", direct),
    warning("These send their dead letters here:", deadLetters),
    incomplete && a3("p", { class: "warn", children: "There may be senders that are not listed here." })
  ] });
}

var SWITCH = [
  ["false", "Off"],
  ["true", "On"]
], ATTRIBUTES = [
  {
    name: "VisibilityTimeout",
    group: "Delivery",
    label: "Visibility timeout",
    meaning: "How long a received message is hidden from other consumers. If it is not deleted in that time, it is delivered again.",
    standard: "30",
    range: [0, 43200],
    unit: "seconds",
    atFirst: !0
  },
  {
    name: "DelaySeconds",
    group: "Delivery",
    label: "Delivery delay",
    meaning: "How long a new message is hidden before consumers can receive it.",
    standard: "0",
    range: [0, 900],
    unit: "seconds",
    atFirst: !0
  },
  {
    name: "ReceiveMessageWaitTimeSeconds",
    group: "Delivery",
    label: "Receive message wait time",
    meaning: "How long a receive request waits for a message (long polling), unless the request sets its own wait time.",
    standard: "0",
    range: [0, 20],
    unit: "seconds",
    atFirst: !0
  },
  {
    name: "RedrivePolicy",
    group: "Dead-letter queue",
    label: "Redrive policy",
    meaning: "A message that reaches the maximum number of receives without being deleted moves to the dead-letter queue.",
    standard: ""
  },
  {
    name: "RedriveAllowPolicy",
    group: "Dead-letter queue",
    label: "Redrive allow policy",
    meaning: "Which source queues can use this queue as their dead-letter queue.",
    standard: ""
  },
  {
    name: "MessageRetentionPeriod",
    group: "Storage",
    label: "Message retention period",
    meaning: "How long a message is kept. Older messages are deleted, even if they were never received.",
    standard: "345600",
    range: [60, 1209600],
    unit: "seconds",
    atFirst: !0
  },
  {
    name: "MaximumMessageSize",
    group: "Storage",
    label: "Maximum message size",
    meaning: "The limit for the body and attributes combined. Larger messages are rejected.",
    standard: "1048576",
    range: [1024, 1048576],
    unit: "bytes"
  },
  {
    name: "TernPartitions",
    group: "Storage",
    label: "Partitions",
    meaning: "Spreads the queue over several partitions for higher throughput. You cannot decrease this number.",
    standard: "1",
    range: [1, 128]
  },
  {
    name: "ContentBasedDeduplication",
    group: "FIFO",
    label: "Content-based deduplication",
    meaning: "If a message has no deduplication ID, an identical body within 5 minutes counts as a duplicate.",
    standard: "false",
    options: SWITCH,
    atFirst: !0
  },
  {
    name: "DeduplicationScope",
    group: "FIFO",
    label: "Deduplication scope",
    meaning: "Whether duplicates are detected across the queue or within each message group.",
    standard: "queue",
    options: [
      ["queue", "Queue"],
      ["messageGroup", "Message group"]
    ]
  },
  {
    name: "FifoThroughputLimit",
    group: "FIFO",
    label: "FIFO throughput limit",
    meaning: "To use more than one partition, set both this and the deduplication scope to message group.",
    standard: "perQueue",
    options: [
      ["perQueue", "Per queue"],
      ["perMessageGroupId", "Per message group"]
    ]
  },
  {
    name: "SqsManagedSseEnabled",
    group: "Encryption",
    label: "SQS-managed encryption (SSE-SQS)",
    meaning: "Needs a master key, which encrypts every queue whatever this setting is.",
    standard: "true",
    options: SWITCH
  },
  {
    name: "KmsMasterKeyId",
    group: "Encryption",
    label: "KMS key (SSE-KMS)",
    meaning: "Needs a master key, which is used instead. Setting a key turns SSE-SQS off.",
    standard: ""
  },
  {
    name: "KmsDataKeyReusePeriodSeconds",
    group: "Encryption",
    label: "Data key reuse period",
    meaning: "Has no effect on encryption.",
    standard: "300",
    range: [60, 86400],
    unit: "seconds"
  }
], isFifo = (name) => name.endsWith(".fifo"), redrivePolicy = (arn, receives) => JSON.stringify({ deadLetterTargetArn: arn, maxReceiveCount: Number(receives) });
function flawOfPolicy(text) {
  try {
    return JSON.parse(text.trim() || "{}"), /^\s*(\{|$)/.test(text) ? void 0 : "The policy must be a JSON object.";
  } catch (thrown) {
    return `Invalid JSON: ${thrown.message}`;
  }
}

var BATCH = 100;
async function redriveInBatches({ queueUrl: queueUrl2, contains, to, perSecond, signal, onProgress }) {
  let progress = { moved: 0, total: 0, skipped: new Map() }, skip = (why, many = 1) => progress.skipped.set(why, (progress.skipped.get(why) ?? 0) + many), batch = Math.min(perSecond || BATCH, BATCH);
  for (let part = 0, parts = 1; part < parts; part++) {
    let left = Number.POSITIVE_INFINITY, beyond = 0;
    do {
      let maxMessages = Math.min(batch, left), page = await call("BrowseMessages", { queueUrl: queueUrl2, part, beyond, contains, maxMessages, previewBytes: 1 });
      beyond || (progress.total += page.total), [parts, left, beyond] = [page.parts, (beyond ? left : page.total) - page.lookedAt, page.next], left > 0 && page.incomplete && skip("it lies behind a long run of deleted messages; try again later", left);
      let numbers = page.messages.map(({ peeked }) => peeked?.number ?? 0), messageIds = page.messages.map(({ peeked }) => peeked?.message?.MessageId ?? "");
      if (perSecond && progress.moved && await new Promise((go2) => setTimeout(go2, 1e3 * numbers.length / perSecond)), signal.aborted) return progress;
      if (numbers.length === 0) continue;
      let { taken, skipped } = await call("TakeOut", { queueUrl: queueUrl2, part, to, numbers, messageIds });
      progress.moved += taken.length;
      for (let { why } of skipped) skip(why);
      if (onProgress({ ...progress }), skipped.some((each) => each.tryAgain)) return progress;
    } while (left > 0 && beyond > 0);
  }
  return progress;
}

function useAmount(name, which) {
  let AttributeNames = (which === "all" ? ["", "NotVisible", "Delayed"] : [""]).map(
    (kind) => `ApproximateNumberOfMessages${kind}`
  ), { data, error } = usePoll("GetQueueAttributes", { QueueUrl: queueUrl(name), AttributeNames });
  return error || !data ? "all messages" : plural(
    Object.values(data.Attributes).reduce((sum, each) => sum + Number(each), 0),
    "message"
  );
}
function useFeeders(name) {
  let needs = ["sqs:ListQueues", "sns:ListSubscriptions"], may = useMay("", needs), { data } = usePoll("GetTopology", may(...needs) ? { around: queueArn(name), hops: 1 } : void 0, {
    everyMillis: 0
  });
  return data?.links.flatMap((link2) => {
    let place = data.places[link2.from];
    return link2.to === 0 && place ? [{ ...link2, place }] : [];
  });
}
var NAMED = 5;
function namesOf(senders) {
  let names = senders.map(({ noun, name }) => noun === "queue" ? name : `${noun} ${name}`);
  return names.slice(0, NAMED).join(", ") + (names.length > NAMED ? ` and ${names.length - NAMED} more` : "");
}

var TARGETS = [
  ["source", "Back to source"],
  ["other", "Another queue"]
], sourceOf = (one, kind = "source queue") => one ? `its ${kind}` : `their ${kind}s`, canRedrive = (queue) => !!queue?.takesDeadLetters;
function useBatches(name, contains = "") {
  let [progress, onProgress] = s2(), stop = A2(() => new AbortController(), []);
  y2(() => () => stop.abort(), []);
  async function run(to, perSecond) {
    let batches = { queueUrl: queueUrl(name), contains, to, perSecond, signal: stop.signal, onProgress }, { moved, total, skipped } = await redriveInBatches(batches).finally(() => onProgress(void 0)), done = `Redrove ${count(moved)} of ${plural(total, "message")}.`;
    if (skipped.size === 0 || stop.signal.aborted) return done;
    throw refreshAll(), new Error([done, ...[...skipped].map(([why, many]) => `Skipped ${many}: ${why}.`)].join(" "));
  }
  return { shown: a3($, { children: [
    a3("p", { class: "muted", children: "Keep this dialog open until the redrive ends. If you close it, the remaining messages stay here." }),
    progress && a3(Progress, { label: `Redrive of ${name}`, value: progress.moved, max: progress.total })
  ] }), run };
}
function RateField(field) {
  return a3(
    TextField,
    {
      ...field,
      label: "Messages per second",
      type: "number",
      min: 1,
      max: 500,
      placeholder: "As fast as possible",
      hint: "1 to 500. Use a low rate to avoid overloading consumers."
    }
  );
}
function RedriveDialog({ name, onClose }) {
  let [to, setTo] = s2("source"), [other, setOther] = s2(""), [perSecond, setPerSecond] = s2(""), amount = useAmount(name, "ready"), senders = useSenders(queueArn(name)).deadLetters, sources = namesOf(senders), { data, error } = usePoll("GetSeries", { queueUrl: queueUrl(name) }, { everyMillis: 0 }), queue = data?.queue, inBatches = to === "source" ? queue?.forSubscriptions : queue?.onlyForSubscriptions, batches = useBatches(name), failed = senders.every(({ noun }) => noun === "topic") ? "subscription" : "failed target", kind = queue?.onlyForSubscriptions ? failed : inBatches ? "source" : "source queue", target = to === "other" ? other.trim() || "…" : sourceOf(amount === "1 message", kind);
  async function act2() {
    return inBatches ? batches.run(to === "other" ? queueUrl(target) : "source", Number(perSecond)) : (await call("StartMessageMoveTask", {
      SourceArn: queueArn(name),
      DestinationArn: to === "other" ? queueArn(target) : void 0,
      MaxNumberOfMessagesPerSecond: Number(perSecond) || void 0
    }), `Redriving ${amount} to ${target}.`);
  }
  return a3(
    ActDialog,
    {
      title: `Redrive ${name}`,
      button: `Redrive ${amount} to ${target}`,
      disabled: !data && !error,
      act: act2,
      onClose,
      children: [
        a3("div", { class: "field", children: [
          a3("span", { class: "label", children: "Destination" }),
          a3(Choice, { label: "Destination", options: TARGETS, value: to, onChange: setTo }),
          to === "source" && sources && a3("p", { class: "hint", children: [
            "This is the dead-letter queue for ",
            sources,
            "."
          ] })
        ] }),
        to === "other" && a3(
          QueueField,
          {
            label: "Destination queue",
            required: !0,
            fits: (each) => each !== name && isFifo(each) === isFifo(name),
            value: other,
            onChange: setOther
          }
        ),
        a3(RateField, { autofocus: !0, value: perSecond, onChange: setPerSecond }),
        a3("p", { children: [
          "Messages that go to a queue get a new message ID, and their receive count is reset. This moves",
          " ",
          a3("strong", { children: amount }),
          " to ",
          a3("strong", { children: target }),
          "."
        ] }),
        inBatches && batches.shown
      ]
    }
  );
}

var MOVING = ["sqs:ReceiveMessage", "sqs:DeleteMessage", "sqs:GetQueueAttributes"], NEEDS = {
  look: ["sqs:ReceiveMessage"],
  send: ["sqs:SendMessage"],
  pause: ["sqs:PauseQueue"],
  resume: ["sqs:PauseQueue"],
  record: ["sqs:SetQueueAttributes"],
  purge: ["sqs:PurgeQueue"],
  delete: ["sqs:DeleteQueue"],
  redrive: ["sqs:StartMessageMoveTask", ...MOVING],
  stop: ["sqs:CancelMessageMoveTask", ...MOVING],
  watch: ["sqs:ListMessageMoveTasks"]
};
function useQueueRights(name) {
  let may = useMay(queueArn(name), [...new Set(Object.values(NEEDS).flat())]);
  return Object.assign((what) => may(...NEEDS[what]), { known: may.known });
}

var TOLD_MILLIS = 36e5, lastTask = async (name, signal) => (await call("ListMoves", { queueUrl: queueUrl(name) }, signal)).moves[0], nounOf = (task) => task?.deletes ? "deletion" : task?.filtered && task.destination ? "move" : "redrive", verbOf = (task) => task.deletes ? "deleted" : "moved";
function RunningRedrive({ move: { queue, moved, toMove }, task }) {
  let may = useQueueRights(queue), { run, busy, error } = useAct(), noun = nounOf(task), label = `${capitalized(noun)} ${task?.deletes ? "in" : "of"}`, done = task?.lookedAt ?? moved;
  async function stop() {
    let last = await lastTask(queue);
    return last?.status !== "RUNNING" ? `The ${noun} has already finished.` : (await call("CancelMessageMoveTask", { TaskHandle: last.taskHandle }), `Stopped the ${noun} of ${queue}. Messages that were already ${verbOf(last)} are not brought back.`);
  }
  return a3($, { children: [
    a3("div", { class: "card row queue-redrive", children: [
      a3("p", { children: [
        a3(Icon, { name: "redrive" }),
        " ",
        label,
        " ",
        a3("a", { href: queueHref(queue), children: queue })
      ] }),
      a3(Progress, { label: `${label} ${queue}`, value: done, max: toMove }),
      a3("span", { class: "muted", children: [
        task?.filtered && `${verbOf(task)} ${count(moved)}, searched `,
        count(done),
        " of ",
        count(toMove),
        " · ",
        percent(done, toMove)
      ] }),
      may("stop") && a3(Button, { small: !0, busy, onClick: () => run(stop), children: "Stop" })
    ] }),
    a3(ErrorNotice, { error })
  ] });
}
function LastTask({ name }) {
  let [running, setRunning] = s2(!1), { data: task } = useLoad(name, (signal) => lastTask(name, signal), running ? { everyMillis: 1e3 } : {}), runs = task?.status === "RUNNING";
  if (y2(() => {
    running && !runs && refreshAll(), setRunning(runs);
  }, [runs]), !task) return null;
  let { moved, total, skipped, status, deletes } = task;
  if (runs) return a3(RunningRedrive, { move: { queue: name, moved, toMove: total }, task });
  if (Date.now() - task.startedMillis > TOLD_MILLIS) return null;
  let doing = deletes ? "deleting" : "moving", ending = { FAILED: `failed after ${doing}`, CANCELLED: `was stopped after ${doing}` }[status] ?? verbOf(task);
  return a3(Notice, { tone: status === "FAILED" ? "bad" : skipped ? "warn" : "info", children: [
    "The last ",
    nounOf(task),
    " (started ",
    a3(Time, { millis: task.startedMillis }),
    ") ",
    ending,
    " ",
    plural(moved, "message"),
    !deletes && ` to ${task.destination || sourceOf(moved === 1)}`,
    ". ",
    a3(Text, { children: task.failure }),
    skipped > 0 && `Matches that stayed, because they were in flight or have no source queue: ${count(skipped)}.`
  ] });
}

var UNITS = {
  seconds: [
    [1, "seconds"],
    [60, "minutes"],
    [3600, "hours"],
    [86400, "days"]
  ],
  bytes: [
    [1, "bytes"],
    [1024, "KiB"]
  ]
}, bestUnit = (kind, value) => UNITS[kind].findLast(([size]) => value >= size && value % size === 0) ?? UNITS[kind][0];
function exactly(kind, value) {
  let [size, name] = bestUnit(kind, value);
  return `${value / size} ${value === size ? name.replace(/s$/, "") : name}`;
}

function AttributeField({ attribute, ...field }) {
  let { label, standard, range, unit, options, json } = attribute;
  if (options)
    return a3(SelectField, { ...field, label, options, hint: `Default: ${new Map(options).get(standard)}` });
  if (!range)
    return a3(
      TextField,
      {
        ...field,
        label,
        rows: json ? 6 : void 0,
        error: json ? flawOfPolicy(field.value) : void 0
      }
    );
  let format = (value2) => unit ? exactly(unit, value2) : count(value2), [least, most] = range, value = Number(field.value), texts = {
    label,
    hint: `${format(least)} to ${format(most)}. Default: ${format(Number(standard))}`,
    error: value < least || value > most ? `Enter a value from ${format(least)} to ${format(most)}.` : void 0
  };
  return unit ? a3(AmountField, { ...field, ...texts, kind: unit, range }) : a3(TextField, { ...field, ...texts, type: "number", required: !0, min: least, max: most });
}
var inBaseUnit = (number, size) => number && String(Number(number) * size);
function AmountField({ kind, range: [least, most], value, onChange, ...field }) {
  let [typed, setTyped] = s2(), [best] = bestUnit(kind, Number(value)), { number, size } = typed && inBaseUnit(typed.number, typed.size) === value ? typed : { number: String(Number(value) / best), size: best };
  function change(next) {
    setTyped(next), onChange(inBaseUnit(next.number, next.size));
  }
  return a3(Field, { ...field, children: (control) => a3("div", { class: "queue-amount", children: [
    a3(
      "input",
      {
        ...control,
        type: "number",
        required: !0,
        min: Math.ceil(least / size),
        max: Math.floor(most / size),
        value: number,
        onInput: (event) => change({ number: event.currentTarget.value, size })
      }
    ),
    a3(
      "select",
      {
        "aria-label": `Unit of ${field.label}`,
        disabled: field.disabled,
        value: size,
        onChange: (event) => change({ number, size: Number(event.currentTarget.value) }),
        children: UNITS[kind].map(
          ([each, name]) => each <= most && a3("option", { value: each, children: name }, each)
        )
      }
    )
  ] }) });
}
function ReceivesField(field) {
  return a3(TextField, { ...field, label: "Maximum receives", type: "number", required: !0, min: 1, max: 1e3, hint: "1 to 1,000" });
}

var BLANK = {
  name: "",
  fifo: !1,
  deadLetters: !1,
  deadName: "",
  receives: "5",
  attributes: {}
}, stem = (name) => name.trim().replace(/\.fifo$/, ""), flawOf = (name) => /^[\w-]*(\.(f|fi|fif|fifo)?)?$/.test(name.trim()) && name.length <= 80 ? void 0 : "Use up to 80 letters, digits, hyphens (-) and underscores (_).";
function namesOf2(draft) {
  let ending = draft.fifo || isFifo(draft.name.trim()) ? ".fifo" : "";
  return {
    name: stem(draft.name) + ending,
    deadName: (stem(draft.deadName) || `${stem(draft.name)}-dead`) + ending,
    fifo: !!ending
  };
}
function errorsOf(draft) {
  let { name, deadName, fifo } = namesOf2(draft), ofDeadName = !fifo && isFifo(draft.deadName.trim()) ? "Only a FIFO queue can have a FIFO dead-letter queue." : flawOf(deadName);
  return { name: flawOf(name), deadName: draft.deadLetters && !flawOf(name) ? ofDeadName : void 0 };
}
var isInvalid = (draft) => Object.values(errorsOf(draft)).some(Boolean), exists = (name) => call("ListQueues", { QueueNamePrefix: name, MaxResults: 1 }).then(
  ({ QueueUrls }) => QueueUrls.map(nameOf).includes(name),
  () => !1
), offered = (fifo) => ATTRIBUTES.filter((each) => each.atFirst && (fifo || each.group !== "FIFO"));
async function create(draft) {
  let { name, deadName, fifo } = namesOf2(draft);
  if (await exists(name)) throw new Error(`A queue named ${name} already exists.`);
  if (draft.deadLetters && deadName === name) throw new Error("The dead-letter queue must have a different name.");
  let FifoQueue = fifo ? "true" : void 0, both = draft.deadLetters && !await exists(deadName);
  both && await call("CreateQueue", {
    QueueName: deadName,
    Attributes: { FifoQueue, MessageRetentionPeriod: String(1209600) }
  });
  let given = Object.fromEntries(offered(fifo).map((each) => [each.name, draft.attributes[each.name]])), RedrivePolicy = draft.deadLetters ? redrivePolicy(queueArn(deadName), draft.receives) : void 0;
  return await call("CreateQueue", { QueueName: name, Attributes: { ...given, FifoQueue, RedrivePolicy } }).catch((thrown) => {
    throw both ? new Error(`Created ${deadName}, but not ${name}: ${asApiError(thrown).message}`) : thrown;
  }), setParams({ new: !1 }, "replace"), go(queueHref(name)), both ? `Created ${name} and ${deadName}.` : `Created ${name}.`;
}
function Fields({ draft, onChange, autofocus }) {
  let { deadName, fifo } = namesOf2({ ...draft, name: draft.name || "orders" }), bound = (key) => ({
    value: draft[key],
    onChange: (value) => onChange({ ...draft, [key]: value })
  });
  return a3($, { children: [
    a3(
      TextField,
      {
        label: "Name",
        placeholder: "orders",
        required: !0,
        autofocus,
        error: errorsOf(draft).name,
        ...bound("name")
      }
    ),
    a3(
      Checkbox,
      {
        label: "FIFO",
        hint: "Preserves the order within each message group and drops duplicates. The name ends in .fifo.",
        ...bound("fifo"),
        value: fifo,
        disabled: isFifo(draft.name)
      }
    ),
    a3(
      Checkbox,
      {
        label: "Use a dead-letter queue",
        hint: "Messages that repeatedly fail processing move to a separate queue.",
        ...bound("deadLetters")
      }
    ),
    draft.deadLetters && a3("div", { class: "fields", children: [
      a3(
        QueueField,
        {
          label: "Dead-letter queue",
          placeholder: deadName,
          hint: "It is created if it does not exist.",
          fits: (name) => isFifo(name) === fifo,
          error: errorsOf(draft).deadName,
          ...bound("deadName")
        }
      ),
      a3(ReceivesField, { ...bound("receives") })
    ] }),
    a3("details", { onInvalidCapture: (event) => event.currentTarget.toggleAttribute("open", !0), children: [
      a3("summary", { children: "More settings" }),
      a3("div", { class: "fields", children: offered(fifo).map((each) => a3(
        AttributeField,
        {
          attribute: each,
          value: draft.attributes[each.name] ?? each.standard,
          onChange: (value) => bound("attributes").onChange({ ...draft.attributes, [each.name]: value })
        },
        each.name
      )) })
    ] })
  ] });
}
function NewQueueDialog({ onClose }) {
  let [draft, setDraft] = s2(BLANK);
  return a3(
    ActDialog,
    {
      title: "Create queue",
      button: "Create queue",
      disabled: isInvalid(draft),
      act: () => create(draft),
      onClose,
      children: a3(Fields, { autofocus: !0, draft, onChange: setDraft })
    }
  );
}
function NewQueueForm() {
  let [draft, setDraft] = s2(BLANK), { run, busy, error, clearError } = useAct();
  function submit(event) {
    event.preventDefault(), run(() => create(draft));
  }
  return a3("form", { class: "stack", onSubmit: submit, onInput: clearError, children: [
    a3(Fields, { draft, onChange: setDraft }),
    a3(ErrorNotice, { error }),
    a3("div", { children: a3(Button, { kind: "primary", submit: !0, busy, disabled: isInvalid(draft), children: "Create queue" }) })
  ] });
}

function NoListing({ title }) {
  let [name, setName] = s2("");
  function open(event) {
    event.preventDefault(), go(queueHref(name.trim(), "messages"));
  }
  return a3(Page, { title, children: a3("div", { class: "columns", children: [
    a3(Card, { title: "You do not have permission to list queues", children: a3("p", { children: [
      "This page requires ",
      a3("code", { children: "sqs:ListQueues" }),
      ". To see all queues, topics and metrics, ask your cluster administrator to attach the ",
      a3("code", { children: "TernReadOnly" }),
      " policy to your user."
    ] }) }),
    a3(Card, { title: "Open a queue by name", children: a3("form", { class: "stack", onSubmit: open, children: [
      a3(TextField, { label: "Queue name", required: !0, value: name, onChange: setName }),
      a3("div", { children: a3(Button, { kind: "primary", submit: !0, children: "Open queue" }) })
    ] }) })
  ] }) });
}

var messagesHref = (queue, reason) => queueHref(queue, "messages", { part: reason?.part, message: reason?.message }), messageReason = (reasons = []) => reasons.find(({ message }) => message > 0);
function Group({ reason }) {
  return reason?.group ? a3("p", { children: [
    a3("span", { class: "muted", children: "Blocked group:" }),
    " ",
    a3("code", { children: a3(Text, { children: reason.group }) })
  ] }) : null;
}
function Advice({ alert, advice, sinceMillis = 0 }) {
  return advice ? a3($, { children: [
    a3("p", { children: [
      a3("span", { class: "muted", children: "What to do:" }),
      " ",
      a3(Text, { children: advice })
    ] }),
    alert && a3("p", { class: "hint", children: [
      sinceMillis > 0 && a3($, { children: [
        "Started ",
        a3(Time, { millis: sinceMillis }),
        " ·",
        " "
      ] }),
      a3("a", { href: `manual/#/docs/operations?id=${alert.toLowerCase()}`, children: [
        "Runbook for ",
        alert
      ] })
    ] })
  ] }) : null;
}

var known = (queue, figure) => queue.unknown ? void 0 : queue[figure], held = (queue) => queue.visible + queue.inFlight + queue.delayed;
function Oldest({ queue, units }) {
  return a3(Count, { value: known(queue, "oldestSeconds"), format: (seconds) => held(queue) ? duration(seconds, units) : "–" });
}
var FIGURES = {
  WAITING: { label: "Ready", kind: "number", cell: (queue) => a3(Count, { value: known(queue, "visible") }) },
  IN_FLIGHT: {
    label: "In flight",
    kind: "number",
    hide: "narrow",
    cell: (queue) => a3(Count, { value: known(queue, "inFlight") })
  },
  DELAYED: {
    label: "Delayed",
    kind: "number",
    hide: "narrow",
    cell: (queue) => a3(Count, { value: known(queue, "delayed") })
  },
  OLDEST: { label: "Oldest", kind: "number", hide: "narrow", cell: (queue) => a3(Oldest, { queue, units: 1 }) },
  SENT: { label: "Sent", kind: "number", hide: "narrow", cell: (queue) => a3(Rate, { perMinute: known(queue, "sent") }) },
  DELETED: {
    label: "Deleted",
    kind: "number",
    hide: "narrow",
    cell: (queue) => a3(Rate, { perMinute: known(queue, "deleted") })
  }
};

var DAY_MILLIS = 864e5, STREAMS_MILLIS = 15e3, STREAMS_SHOWN = 10;
function problemHref({ kind, gone, arn, name, account }, stuck) {
  let place = gone ? topologyHref(arn) : kind === "QUEUE" ? queueHref(name) : troubleHref(arn), view = stuck ? messagesHref(name, stuck) : place;
  return account ? accountHref(account, view) : view;
}
var queueOf = (place, care) => care.find(({ name, account }) => place.kind === "QUEUE" && name === place.name && account === place.account), problemKey = ({ account, arn, name }) => `${account} ${arn} ${name}`, quietUntil = remembered("quiet", {}), troubles = (queue, as) => queue.reasons.map(
  ({ rule, severity }) => `${session.clusterName} ${queue.account}${queueArn(queue.name)} ${rule} ${as ?? severity}`
);
function quiet(queue) {
  let kept = Object.entries(quietUntil.get()).filter(([, until]) => until > Date.now()), added = [...troubles(queue), ...troubles(queue, "LOOK")].map((trouble) => [trouble, Date.now() + DAY_MILLIS]);
  quietUntil.set(Object.fromEntries([...kept, ...added])), announce(`${queue.name} is snoozed for 1 day in this browser, unless its status gets worse.`);
}
var COLUMNS = [
  FIGURES.WAITING,
  FIGURES.OLDEST,
  FIGURES.SENT,
  FIGURES.DELETED,
  {
    label: "Last hour",
    hide: "medium",
    cell: ({ lastHour, severity }) => lastHour.length > 0 && a3(
      Sparkline,
      {
        values: lastHour,
        tone: severity === "WELL" ? void 0 : TONES[severity],
        label: `Ready: from ${lastHour[0]} to ${lastHour.at(-1)}`
      }
    )
  }
];
function Care({ overview }) {
  let until = useCell(quietUntil), [redriving, setRedriving] = s2(), total = overview.problemsTotal, problems = overview.problems.map(
    (place) => ({
      ...place,
      key: problemKey(place),
      queue: queueOf(place, overview.care)
    })
  ), loud = problems.filter(
    ({ queue }) => !queue?.reasons.length || troubles(queue).some((trouble) => (until[trouble] ?? 0) < Date.now())
  ), quieted = problems.length - loud.length, columns2 = [
    { label: "Name", kind: "wrap", cell: (problem) => a3(Why, { problem }) },
    ...COLUMNS.map((column) => ({ ...column, cell: ({ queue }) => queue && column.cell(queue) })),
    {
      label: "Actions",
      kind: "actions",
      cell: ({ queue }) => queue && a3(Acts, { queue, onRedrive: () => setRedriving(queue.name) })
    }
  ];
  return a3($, { children: [
    total > 0 && a3(
      Card,
      {
        flush: !0,
        title: "Needs attention",
        about: total > problems.length ? `the most urgent ${problems.length} of ${count(total)}` : count(total),
        actions: quieted > 0 && a3(Button, { small: !0, kind: "quiet", onClick: () => quietUntil.set({}), children: [
          "Show ",
          plural(quieted, "snoozed queue")
        ] }),
        children: loud.length > 0 && a3("div", { class: "overview-list", children: a3(
          Table,
          {
            label: "Needs attention",
            rows: loud,
            rowKey: (problem) => problem.key,
            columns: loud.some(({ queue }) => queue) ? columns2 : columns2.slice(0, 1),
            spans: ({ queue }) => !queue
          }
        ) })
      }
    ),
    redriving && a3(RedriveDialog, { name: redriving, onClose: () => setRedriving(void 0) })
  ] });
}
function Why({ problem }) {
  let { name, severity, note, account, accountName } = problem;
  return a3("div", { class: "overview-why", children: [
    a3(Status, { severity }),
    a3("div", { children: [
      a3("a", { class: "name", href: problemHref(problem), children: a3(Text, { children: name }) }),
      account && a3("span", { class: "muted", children: [
        " in the account ",
        accountLabel({ id: account, name: accountName })
      ] }),
      a3("p", { class: "muted", children: sentence(withOwnTimes(note)) }),
      a3(Group, { reason: messageReason(problem.queue?.reasons) })
    ] })
  ] });
}
function OwnActs({ queue, onRedrive }) {
  let may = useQueueRights(queue.name), stuck = messageReason(queue.reasons);
  return a3("span", { class: "row hide-narrow", children: [
    canRedrive(queue) && queue.visible > 0 && may("redrive") && a3(Button, { onClick: onRedrive, children: "Redrive" }),
    may("look") && a3(Button, { href: messagesHref(queue.name, stuck), children: stuck ? "View message" : "View messages" })
  ] });
}
function Acts({ queue, onRedrive }) {
  return a3("div", { class: "row", children: [
    !queue.account && a3(OwnActs, { queue, onRedrive }),
    a3(Menu, { icon: "more", label: `Actions for ${queue.name}${queue.account && ` in ${queue.account}`}`, children: a3(MenuItem, { icon: "pause", onClick: () => quiet(queue), children: "Snooze for 1 day" }) })
  ] });
}
function Busiest({ queues }) {
  return a3(
    Card,
    {
      flush: !0,
      title: "Busiest queues",
      actions: a3(Button, { small: !0, kind: "quiet", href: "#/queues?sort=sent", children: "Show all" }),
      children: a3("div", { class: "overview-list", children: a3(Table, { label: "Busiest queues", rows: queues, rowKey: (queue) => queue.name, columns: [{
        label: "Queue",
        kind: "fill",
        cell: (queue) => a3("a", { class: "name", href: queueHref(queue.name), children: queue.name })
      }, ...COLUMNS] }) })
    }
  );
}
function Streams() {
  let { data } = usePoll("ListStreamStats", {}, { everyMillis: STREAMS_MILLIS }), rows = (data?.streams ?? []).filter((each) => !each.denied).sort((a4, b2) => (b2.storedBytes ?? 0) - (a4.storedBytes ?? 0));
  return a3(
    Card,
    {
      flush: !0,
      title: "Streams",
      about: data && count(data.matching),
      actions: a3(Button, { small: !0, kind: "quiet", href: "#/streams", children: "Show all" }),
      children: a3(
        Table,
        {
          label: "Streams",
          rows: rows.slice(0, STREAMS_SHOWN),
          rowKey: ({ name }) => name,
          columns: [
            {
              label: "Stream",
              kind: "fill",
              cell: ({ name }) => a3("a", { class: "name", href: streamHref(name), children: name })
            },
            { label: "Open shards", kind: "number", cell: ({ openShards }) => count(openShards) },
            { label: "Size", kind: "number", cell: ({ storedBytes }) => a3(Count, { value: storedBytes, format: bytes }) }
          ]
        }
      )
    }
  );
}

var LOSS_PAGES = { TernNotificationsLost: "topics", TernRecordsDiscarded: "connectors" }, hrefOf = ({ resourceArn, about }) => isOwn(resourceArn) ? troubleHref(resourceArn) : isApplication(about) ? "#/push" : void 0;
function Overview({ poll }) {
  return poll.error?.status === 403 ? a3(NoListing, { title: "Overview" }) : a3(Page, { title: "Overview", children: a3(Loaded, { poll, children: (overview) => a3($, { children: [
    a3(Verdict, { overview }),
    overview.incomplete && a3("p", { class: "hint", children: "Some partitions are not reporting metrics, so the numbers below are incomplete." }),
    a3("div", { class: classes("stack", overview.incomplete && "stale"), children: [
      a3(Care, { overview }),
      overview.moves.map((move) => a3(RunningRedrive, { move }, move.queue)),
      overview.totals && a3(Sums, { totals: overview.totals, incomplete: overview.incomplete }),
      a3(OtherAccounts, { totals: overview.totals, what: "Each total and chart" }),
      overview.totals?.queues ? a3(Traffic, { overview }) : !overview.incomplete && a3(FirstQueue, {}),
      !!overview.totals?.resources.stream && a3(Streams, {})
    ] })
  ] }) }) });
}
function Traffic({ overview }) {
  return a3($, { children: [
    a3(Charts, { series: overview.series, charts: [RATES, LEVELS], hasDay: !0 }),
    overview.busiest.length > 0 && a3(Busiest, { queues: overview.busiest })
  ] });
}
function Verdict({
  overview: { severity, sentence: sentence2, conditions: all, totals, incomplete, problems, care, aboutFirstProblem }
}) {
  let conditions = all.filter((each) => !each.repeatedCause), told = conditions.find((each) => each.sentence === sentence2), resource = told && hrefOf(told), page = LOSS_PAGES[told?.name ?? ""] ?? "cluster", first = aboutFirstProblem ? problems[0] : void 0, stuck = first && messageReason(queueOf(first, care)?.reasons), names = [...new Set(conditions.map((condition) => condition.name))];
  return a3("section", { class: `card overview-health ${TONES[severity]}`, "aria-label": "Health", children: [
    a3("div", { class: "verdict", children: [
      a3(Status, { severity }),
      a3("p", { children: a3(Text, { children: sentence2 }) }),
      severity !== "WELL" && all.length === 0 && !incomplete && !!totals?.nodes && a3("span", { class: "hint", children: [
        a3(Status, { severity: "WELL" }),
        " The cluster itself is healthy"
      ] }),
      first && a3(Button, { small: !0, href: problemHref(first, stuck), children: [
        "View ",
        stuck ? "message" : first.noun || (first.kind === "QUEUE" ? "queue" : "topic")
      ] }),
      !first && names.length > 0 && a3(Button, { small: !0, href: resource ?? `#/${page}`, children: [
        "View ",
        a3(Text, { children: resource ? endOf(told.resourceArn || told.about).name : page })
      ] })
    ] }),
    first?.advice && a3("div", { class: "overview-trouble", children: a3(Advice, { alert: first.alert, advice: first.advice }) }),
    names.map((name) => a3(Trouble, { told: sentence2, alike: conditions.filter((condition) => condition.name === name) }, name))
  ] });
}
function Linked({ condition, text }) {
  let href2 = hrefOf(condition), words = visible(href2 && text.startsWith("arn:") ? `${typeOf(text)} ${endOf(text).name}` : text);
  return href2 ? a3("a", { href: href2, children: words }) : words;
}
function Trouble({ told, alike: [first, ...others] }) {
  return first ? a3("div", { class: "overview-trouble", children: [
    !told.includes(first.sentence) && a3("p", { children: [
      a3(Status, { severity: first.severity }),
      a3("strong", { children: a3(Linked, { condition: first, text: first.sentence }) })
    ] }),
    others.length > 0 && a3("p", { children: [
      "Also affected:",
      " ",
      others.flatMap((other, at) => [at > 0 && ", ", a3(Linked, { condition: other, text: other.about }, at)]),
      "."
    ] }),
    a3(Advice, { alert: first.name, advice: first.advice, sinceMillis: first.sinceMillis })
  ] }) : null;
}
function Share({ part, whole }) {
  return a3($, { children: [
    count(part),
    " ",
    a3("span", { class: "unit", children: [
      "of ",
      count(whole)
    ] })
  ] });
}
function Sums({ totals, incomplete }) {
  let streams = totals.resources.stream;
  return a3(Stats, { children: [
    a3(
      Stat,
      {
        label: "Queues",
        note: `and ${plural(totals.topics, "topic")}${streams ? `, ${plural(streams, "stream")}` : ""}`,
        children: count(totals.queues)
      }
    ),
    a3(
      Stat,
      {
        label: "Messages",
        note: incomplete ? `${count(totals.messages)} counted, others unknown` : totals.otherAccounts ? "in this account" : "in all queues",
        children: incomplete ? "?" : count(totals.messages)
      }
    ),
    a3(
      Stat,
      {
        label: "Sent",
        note: a3($, { children: [
          a3(Rate, { perMinute: totals.deleted }),
          " deleted"
        ] }),
        children: a3(Rate, { perMinute: totals.sent })
      }
    ),
    totals.nodes > 0 && a3($, { children: [
      a3(Stat, { label: "Nodes online", note: `in ${plural(totals.zones, "zone")}`, children: a3(Share, { part: totals.nodesAnswering, whole: totals.nodes }) }),
      a3(Stat, { label: "Partitions with a leader", note: totals.catalogueLed ? void 0 : "the catalogue has no leader", children: a3(Share, { part: totals.partitionsLed - Number(totals.catalogueLed), whole: totals.partitions - 1 }) }),
      a3(Stat, { label: "Disk free", note: "on the fullest node", children: [
        totals.diskFreePercent,
        " ",
        a3("span", { class: "unit", children: "%" })
      ] })
    ] })
  ] });
}
function commands() {
  return `${session.closed ? "" : `export AWS_ACCESS_KEY_ID=dummy
export AWS_SECRET_ACCESS_KEY=dummy
`}export AWS_DEFAULT_REGION=${session.region}
tern=${session.awsUrl}

aws --endpoint-url $tern sqs create-queue \\
  --queue-name orders
aws --endpoint-url $tern sqs send-message \\
  --queue-url $tern/${session.account}/orders \\
  --message-body 'one tea, please'`;
}
function FirstQueue() {
  let may = useMay("", ["sqs:CreateQueue"]);
  return may.known ? a3("div", { class: "columns", children: [
    may("sqs:CreateQueue") ? a3(Card, { title: "No queues yet", about: "Create your first queue.", children: a3(NewQueueForm, {}) }) : a3(Card, { children: a3(Empty, { icon: "queue", title: "No queues yet", children: "Queues appear here as soon as an application creates them." }) }),
    a3(Card, { title: "From a terminal", children: [
      a3("p", { class: "muted", children: "Use this node as the endpoint URL in any AWS SDK or tool." }),
      a3(Code, { text: commands(), copy: "Copy commands" })
    ] })
  ] }) : null;
}

var DURATIONS = [
  ["900", "15 minutes"],
  ["3600", "1 hour"],
  ["86400", "1 day"]
];
function RecordDialog({ name, isTopic, onClose }) {
  let [choice, setChoice] = s2("900"), seconds = Number(choice), arn = isTopic ? topicArn(name) : queueArn(name), running = usePoll("ListRecordings", {}).data?.recordings.find((each) => each.arn === arn);
  async function act2() {
    return isTopic ? await call("RecordTopic", { topicArn: arn, seconds }) : await call("RecordQueue", { queueUrl: queueUrl(name), seconds }), `${seconds ? "Recording" : "Stopped recording"} ${name}.`;
  }
  return a3(ActDialog, { title: `Record ${name}`, button: seconds ? "Record" : "Stop", act: act2, onClose, children: [
    a3("p", { children: "A search for a message ID then also shows copies that were filtered out, deleted or expired. Bodies are not recorded." }),
    running && a3(Notice, { tone: "info", children: [
      "Recording until ",
      moment(running.endMillis),
      "."
    ] }),
    a3(
      SelectField,
      {
        label: "Duration",
        value: choice,
        onChange: setChoice,
        options: running || !seconds ? [...DURATIONS, ["0", "Stop now"]] : DURATIONS
      }
    )
  ] });
}

var KEPT = "A queue with messages can be undeleted for a day, unless space is short or the node is in test mode.";
function PurgeDialog({ name, onClose }) {
  let amount = useAmount(name, "all"), act2 = () => call("PurgeQueue", { QueueUrl: queueUrl(name) }).then(() => `Purged ${name}.`);
  return a3(
    TypeNameDialog,
    {
      title: `Purge ${name}`,
      name,
      button: `Permanently delete ${amount} from ${name}`,
      act: act2,
      onClose,
      children: a3("p", { children: [
        "This deletes ",
        a3("strong", { children: amount }),
        ", including in-flight and delayed messages, and cannot be undone. The queue and its settings are kept. You can purge a queue once every 60 seconds."
      ] })
    }
  );
}
function DeleteDialog({ name, onClose }) {
  let amount = useAmount(name, "all"), onItsScreen = useRoute().path[1] === name;
  async function act2() {
    return await call("DeleteQueue", { QueueUrl: queueUrl(name) }), onItsScreen && go("#/queues", "replace"), `Deleted ${name}.`;
  }
  return a3(
    TypeNameDialog,
    {
      title: `Delete ${name}`,
      name,
      button: `Delete ${name} and ${amount}`,
      act: act2,
      onClose,
      children: [
        a3("p", { children: [
          "This deletes the queue with its settings and ",
          a3("strong", { children: amount }),
          ". You can reuse the name after 60 seconds.",
          " ",
          KEPT
        ] }),
        a3(SendersWarning, { arn: queueArn(name) })
      ]
    }
  );
}

var SendDialog = lazy(async () => (await import("./messages.js")).SendDialog), PauseDialog = lazy(async () => (await import("./on-call.js")).PauseQueueDialog), ResumeDialog = lazy(async () => (await import("./on-call.js")).ResumeQueueDialog), ACTS = {
  send: { label: "Send", icon: "send", danger: !1, Dialog: SendDialog },
  redrive: { label: "Redrive", icon: "redrive", danger: !1, Dialog: RedriveDialog },
  pause: { label: "Pause queue", icon: "pause", danger: !1, Dialog: PauseDialog },
  resume: { label: "Resume queue", icon: "play", danger: !1, Dialog: ResumeDialog },
  record: { label: "Record for tracing", icon: "search", danger: !1, Dialog: RecordDialog },
  purge: { label: "Purge", icon: "close", danger: !0, Dialog: PurgeDialog },
  delete: { label: "Delete queue", icon: "trash", danger: !0, Dialog: DeleteDialog }
}, isAct = (word = "") => Object.hasOwn(ACTS, word);
function QueueActItems({
  name,
  acts,
  onAsk
}) {
  let may = useQueueRights(name), allowed = acts.filter((act2) => act2 !== !1).filter(may);
  return may.known && allowed.length === 0 ? a3("p", { class: "muted", children: "You have read-only access to this queue." }) : a3($, { children: allowed.map((act2) => a3(MenuItem, { icon: ACTS[act2].icon, danger: ACTS[act2].danger, onClick: () => onAsk({ name, act: act2 }), children: ACTS[act2].label }, act2)) });
}
function QueueActDialog({ name, act: act2, onClose }) {
  let { Dialog: Dialog2 } = ACTS[act2];
  return a3(Dialog2, { name, onClose });
}

var principalName = (arn) => arn.replace(new RegExp(`^arn:aws:(iam|sts)::${session.account}:`), "");
function Caller({ client: { principal, accessKey } }) {
  return session.closed ? a3($, { children: [
    a3(Text, { children: principalName(principal) }),
    a3("p", { class: "hint", children: a3(Text, { children: accessKey }) })
  ] }) : a3(Text, { children: accessKey || "anonymous" });
}
function Clients({ clients }) {
  if (!useMay("", ["tern:DescribeAccess"])("tern:DescribeAccess")) return null;
  let columns2 = [
    { label: "Type", cell: ({ consumer }) => consumer ? "Consumer" : "Producer" },
    { label: session.closed ? "Principal" : "Access key", kind: "wrap", cell: (client) => a3(Caller, { client }) },
    { label: "Address", cell: ({ address }) => a3(Text, { children: address }) },
    { label: "User agent", kind: "fill", hide: "medium", cell: ({ userAgent }) => a3(Text, { children: userAgent }) },
    { label: "Node", hide: "narrow", cell: ({ node }) => a3(Text, { children: node }) },
    { label: "Requests", kind: "number", hide: "narrow", cell: ({ requests }) => count(requests) },
    {
      label: "Last request",
      kind: "number",
      cell: ({ lastMillis }) => a3(Time, { millis: Math.min(lastMillis, Date.now()) })
    }
  ], keyOf = (client) => [+!client.consumer, client.accessKey, client.address, client.node].join();
  return a3(Card, { flush: !0, title: "Recent consumers and producers", about: "in the last 15 minutes", children: a3(
    Table,
    {
      label: "Recent consumers and producers",
      columns: columns2,
      rows: clients.toSorted((a4, b2) => keyOf(a4).localeCompare(keyOf(b2))),
      rowKey: keyOf,
      empty: a3("p", { class: "card-body muted", children: "No outside clients. Topics and connectors are not listed here." })
    }
  ) });
}

var Readers = lazy(async () => (await import("./connectors.js")).Readers), NEIGHBOURS_SHOWN = 10;
function Now({
  queue,
  series,
  clients,
  may
}) {
  let aging = queue.reasons.find((reason) => reason.rule === "retention");
  return a3($, { children: [
    queue.unknown && a3(
      Notice,
      {
        tone: "bad",
        actions: a3(Button, { small: !0, href: "#/", children: "View overview" }),
        children: "Metrics are unavailable because the leader of this queue's partition is not reporting them."
      }
    ),
    queue.reasons.map((reason, at) => a3(
      Reason,
      {
        reason,
        look: (at === 0 || reason.message > 0) && may("look") ? messagesHref(queue.name, reason) : void 0
      },
      reason.rule
    )),
    a3(Stats, { children: [
      a3(Stat, { label: "Ready", note: emptySince(queue, series) ?? "available to consumers", children: a3(Count, { value: known(queue, "visible") }) }),
      a3(Stat, { label: "In flight", note: "received but not yet deleted", children: a3(Count, { value: known(queue, "inFlight") }) }),
      a3(Stat, { label: "Delayed", note: "not visible yet", children: a3(Count, { value: known(queue, "delayed") }) }),
      a3(Stat, { label: "Oldest message", note: `retention period: ${duration(queue.retentionSeconds)}`, children: [
        a3(Oldest, { queue, units: 2 }),
        " ",
        aging && a3(Status, { severity: aging.severity })
      ] })
    ] }),
    a3(Charts, { series, charts: [LEVELS, RATES, AGE], hasDay: !0 }),
    a3(Readers, { source: queueArn(queue.name) }),
    a3(Clients, { clients }),
    a3(Neighbours, { queue })
  ] });
}
function emptySince(queue, series) {
  if (queue.unknown || held(queue) || queue.sent || !series?.visible.length) return;
  let last = series.visible.findLastIndex((ready, at) => ready || series.inFlight[at] || series.sent[at]);
  return `no messages since ${clock(millisAt(series, last + 1), "minutes")}`;
}
function Reason({ reason, look }) {
  return a3(
    Notice,
    {
      tone: TONES[reason.severity],
      actions: look && a3(Button, { small: !0, href: look, children: reason.message ? "View message" : "View messages" }),
      children: [
        a3("strong", { children: sentence(reason.text) }),
        a3(Group, { reason }),
        a3("p", { children: a3(Text, { children: reason.advice }) })
      ]
    }
  );
}
function Neighbours({ queue }) {
  let feeders = useFeeders(queue.name), topics = feeders?.filter((each) => each.kind === "SUBSCRIPTION") ?? [], { direct, deadLetters } = useSenders(queueArn(queue.name)), others = direct.filter(({ noun }) => noun !== "topic");
  return a3(
    Card,
    {
      title: "Related resources",
      actions: feeders && a3(Button, { small: !0, kind: "quiet", icon: "topology", href: topologyHref(queueArn(queue.name)), children: "Show in topology" }),
      children: a3(Facts, { children: [
        feeders && a3(Fact, { label: "Subscribed to", children: topics.length ? a3(Links, { feeders: topics }) : "No topics" }),
        Object.entries({ "Target of": others, "Dead-letter queue for": deadLetters }).map(
          ([label, senders]) => senders.length > 0 && a3(Fact, { label, children: [
            a3(SenderList, { senders: senders.slice(0, NEIGHBOURS_SHOWN) }),
            a3(More, { total: senders.length })
          ] }, label)
        ),
        a3(Fact, { label: "Dead-letter queue", children: queue.deadLetterQueue ? a3($, { children: [
          a3("a", { href: queueHref(queue.deadLetterQueue), children: queue.deadLetterQueue }),
          " ",
          a3("span", { class: "muted", children: [
            "after ",
            plural(queue.maxReceives, "receive"),
            "; contains ",
            plural(queue.deadLetters, "message")
          ] })
        ] }) : a3($, { children: [
          "None ",
          a3("span", { class: "muted", children: "· a message that keeps failing is redelivered until it expires" })
        ] }) })
      ] })
    }
  );
}
var More = ({ total }) => total > NEIGHBOURS_SHOWN && a3("p", { class: "muted", children: [
  "and ",
  total - NEIGHBOURS_SHOWN,
  " more"
] });
function Links({ feeders }) {
  return a3($, { children: [
    feeders.slice(0, NEIGHBOURS_SHOWN).map(({ place, label, subscriptionArn }) => a3("p", { children: [
      a3("a", { href: topicHref(place.name), children: place.name }),
      " ",
      a3("span", { class: "muted", children: a3(Text, { children: label }) })
    ] }, place.arn + subscriptionArn)),
    a3(More, { total: feeders.length })
  ] });
}

var Messages = lazy(async () => (await import("./messages.js")).Messages), Settings = lazy(async () => (await import("./setup.js")).Settings), Access = lazy(async () => (await import("./setup.js")).Access), Connect = lazy(async () => (await import("./setup.js")).Connect), NotifyDialog = lazy(async () => (await import("./events.js")).NotifyDialog), PARENT = { label: "Queues", href: "#/queues" }, PUT_ALARM = "cloudwatch:PutMetricAlarm", TABS = [
  [void 0, "Monitoring"],
  ["messages", "Messages"],
  ["settings", "Settings"],
  ["access", "Policy and tags"],
  ["connect", "Connect"]
], ask = (act2) => setParams({ act: act2 }, "replace");
function Queue({ name, tab }) {
  let { act: act2 = "", range } = useRoute().params, poll = usePoll("GetSeries", { queueUrl: queueUrl(name), day: range === "day" }, { keep: !0 }), may = useQueueRights(name);
  if (poll.error?.code === "QueueDoesNotExist") return a3(Gone, { name, seen: !!poll.data });
  let figures = poll.data?.queue, shown = TABS.find(([each]) => each === tab)?.[0], tabs = TABS.filter(([each]) => each !== "messages" || may("look") || each === shown);
  return a3(
    Page,
    {
      title: name,
      parent: PARENT,
      about: a3(About, { name, answer: poll.data }),
      actions: a3(Acts2, { name, may, deadLetters: canRedrive(figures), paused: !!figures?.pause }),
      children: [
        a3("p", { class: "queue-url", children: [
          a3("code", { children: queueUrl(name) }),
          " ",
          a3(CopyButton, { label: "Copy queue URL", text: queueUrl(name) })
        ] }),
        a3(
          Tabs,
          {
            label: "Queue",
            tabs: tabs.map(([each, label]) => ({ label, href: queueHref(name, each), current: each === shown }))
          }
        ),
        (canRedrive(figures) || shown === "messages") && may("watch") && a3(LastTask, { name }),
        !shown && a3(Loaded, { poll, children: ({ queue, series, clients }) => queue && a3(Now, { queue, series, clients, may }) }),
        shown === "messages" && a3(Messages, { name, figures }),
        shown === "settings" && a3(Settings, { name, encrypted: poll.data?.encrypted }),
        shown === "access" && a3(Access, { name }),
        shown === "connect" && a3(Connect, { name }),
        act2 === "notify" && a3(NotifyDialog, { name }),
        isAct(act2) && may(act2) && a3(QueueActDialog, { name, act: act2, onClose: () => ask() })
      ]
    }
  );
}
function About({ name, answer }) {
  let partitions = answer?.queue?.partitions ?? [], leader = answer?.leaders[0];
  return a3($, { children: [
    a3(Badge, { children: isFifo(name) ? "FIFO" : "Standard" }),
    answer?.queue?.takesDeadLetters && a3(Badge, { children: "Dead-letter queue" }),
    answer?.queue?.pause && a3(Badge, { tone: "warn", children: "Paused" }),
    answer?.pinned && a3(Badge, { children: "Pinned" }),
    a3("span", { class: "hint hide-narrow", children: [
      partitions.length === 1 && `partition ${partitions[0]}${leader ? `, leader ${leader}` : ""}`,
      partitions.length > 1 && `partitions ${partitions.join(", ")}`,
      answer?.moveReason && `; moved ${ago(answer.movedMillis)}: ${answer.moveReason}`
    ] })
  ] });
}
function Acts2({ name, may, deadLetters, paused: paused2 }) {
  let mayAlarm = useMay(queueArn(`alarm:${name}-backlog`).replace(":sqs:", ":cloudwatch:"), [PUT_ALARM]);
  return a3($, { children: [
    paused2 && may("resume") && a3(Button, { icon: "play", onClick: () => ask("resume"), children: "Resume" }),
    deadLetters && may("redrive") && a3(Button, { kind: "primary", icon: "redrive", onClick: () => ask("redrive"), children: "Redrive" }),
    may("send") && a3(Button, { kind: deadLetters ? void 0 : "primary", icon: "send", onClick: () => ask("send"), children: "Send" }),
    mayAlarm(PUT_ALARM) && a3(Button, { onClick: () => ask("notify"), children: "Notify me" }),
    (may("pause") || may("record") || may("purge") || may("delete")) && a3(Menu, { label: "More", children: a3(
      QueueActItems,
      {
        name,
        acts: [!paused2 && "pause", "record", "purge", "delete"],
        onAsk: ({ act: act2 }) => ask(act2)
      }
    ) })
  ] });
}
function Gone({ name, seen }) {
  return a3(Page, { title: name, parent: PARENT, children: a3(Card, { children: a3(
    Empty,
    {
      icon: "queue",
      title: seen ? `${name} was deleted` : "Queue not found",
      actions: a3($, { children: [
        a3(Button, { href: "#/queues", children: "Show all queues" }),
        a3(Button, { href: "#/deleted-queues", children: "Deleted queues" })
      ] }),
      children: !seen && "It may have been deleted, or the link may be for another cluster or account."
    }
  ) }) });
}

var SETTINGS = {
  "tern:retry-backoff": "Such as 10s..15m. Each receive hides a message twice as long, up to the second time.",
  "tern:max-messages": "New messages are throttled when the queue has so many.",
  "tern:max-bytes": "New messages are throttled when the queue has so many bytes.",
  "tern:max-wait-seconds": "The longest normal wait of a message. A longer one raises a warning."
}, tagQueue = (name, key, value) => call("TagQueue", { QueueUrl: queueUrl(name), Tags: { [key]: value } });
function TagDialog({
  names,
  tag = tagQueue,
  onClose
}) {
  let [key, setKey] = s2(""), [value, setValue] = s2(""), what = names.length === 1 ? names[0] : plural(names.length, "queue");
  async function act2() {
    return await inSteps(names.map((name) => [name, () => tag(name, key, value)])), `Tagged ${what}.`;
  }
  return a3(ActDialog, { title: `Tag ${what}`, button: "Set tag", act: act2, onClose, children: a3("div", { class: "fields", children: [
    a3(
      TextField,
      {
        label: "Key",
        required: !0,
        autofocus: !0,
        hint: "An existing tag with this key is replaced.",
        suggestions: tag === tagQueue ? Object.keys(SETTINGS) : void 0,
        value: key,
        onChange: setKey
      }
    ),
    a3(
      TextField,
      {
        label: "Value",
        hint: tag === tagQueue && Object.hasOwn(SETTINGS, key) && SETTINGS[key],
        value,
        onChange: setValue
      }
    )
  ] }) });
}

function Several({ queues, onClear }) {
  let [asked, setAsked] = s2(), may = useMay(queues[0] ? queueArn(queues[0].name) : "", ["sqs:TagQueue", "sqs:DeleteQueue"]), close = () => setAsked(void 0);
  return a3($, { children: [
    queues.length > 0 && a3("div", { class: "card row floating", children: [
      a3("span", { class: "label", children: [
        queues.length,
        " selected"
      ] }),
      may("sqs:TagQueue") && a3(Button, { onClick: () => setAsked({ act: "tag", queues }), children: "Tag" }),
      may("sqs:DeleteQueue") && a3(Button, { icon: "trash", onClick: () => setAsked({ act: "delete", queues }), children: "Delete" }),
      a3(Button, { kind: "quiet", icon: "close", label: "Clear selection", onClick: onClear })
    ] }),
    asked?.act === "tag" && a3(TagDialog, { names: asked.queues.map((queue) => queue.name), onClose: close }),
    asked?.act === "delete" && a3(DeleteSeveral, { queues: asked.queues, onDone: onClear, onClose: close })
  ] });
}
function DeleteSeveral({ queues, onDone, onClose }) {
  let what = queues.length === 1 && queues[0]?.name || plural(queues.length, "queue"), deleted = _2(0);
  async function act2() {
    for (let { name } of queues.slice(deleted.current))
      await call("DeleteQueue", { QueueUrl: queueUrl(name) }).catch((thrown) => {
        throw new Error(
          `Deleted ${deleted.current} of ${queues.length}, and stopped at ${name}: ${asApiError(thrown).message}`
        );
      }), deleted.current++;
    return onDone(), `Deleted ${what}.`;
  }
  return a3(TypeNameDialog, { title: `Delete ${what}`, name: what, button: `Delete ${what}`, act: act2, onClose, children: [
    a3("ul", { children: queues.map((queue) => a3("li", { children: [
      queue.name,
      " ",
      a3("span", { class: "muted", children: [
        "with ",
        queue.unknown ? "its messages" : plural(held(queue), "message"),
        queue.takesDeadLetters && "; used as a dead-letter queue"
      ] })
    ] }, queue.name)) }),
    a3(Notice, { tone: "warn", children: [
      "Topics and applications can no longer send to a deleted queue. ",
      KEPT
    ] })
  ] });
}

var KINDS = [
  ["ALL", "All"],
  ["WITH_MESSAGES", "Not empty"],
  ["DEAD_LETTERS", "Dead-letter"],
  ["FIFO", "FIFO"]
], PROBLEMS = {
  retention: "messages expiring",
  "dead-letters": "has dead letters",
  "poison-message": "poison message",
  "group-blocked": "group blocked",
  "move-failed": "redrive failed",
  "moves-wait": "moves waiting",
  paused: "paused",
  "no-receiver": "no consumers",
  "falls-behind": "falling behind",
  "in-flight": "near in-flight limit",
  "dead-letter-queue-gone": "dead-letter queue missing"
}, SORTS = Object.keys(FIGURES);
function requestOf(params) {
  return {
    contains: params.find?.trim() ?? "",
    kind: KINDS.find(([kind]) => kind === params.kind?.toUpperCase())?.[0] ?? "ALL",
    sort: SORTS.find((sort) => sort === params.sort?.toUpperCase()) ?? "NAME",
    reversed: !!params.reversed,
    page: Math.max(0, Math.trunc(Number(params.page)) || 0)
  };
}
function Queues({ totals }) {
  let { params } = useRoute(), request = requestOf(params), poll = usePoll("ListQueueFigures", request, { keep: !0 }), may = useMay("", ["sqs:CreateQueue"]), [selected, setSelected] = s2([]), [asked, setAsked] = s2(), chosen = poll.data?.queues.filter((queue) => selected.includes(queue.name)) ?? [], selection = { keys: chosen.map((queue) => queue.name), onChange: setSelected }, narrowed = !!request.contains || request.kind !== "ALL" || request.page > 0;
  return poll.error?.status === 403 ? a3(NoListing, { title: "Queues" }) : a3(
    Page,
    {
      title: "Queues",
      about: poll.data && count(poll.data.matching),
      actions: a3($, { children: [
        a3(Button, { href: "#/deleted-queues", children: "Deleted queues" }),
        may("sqs:CreateQueue") && a3(Button, { kind: "primary", icon: "plus", onClick: () => setParams({ new: !0 }, "replace"), children: "Create queue" })
      ] }),
      children: [
        a3("div", { class: "row", children: [
          a3(
            SearchField,
            {
              label: "Search by name",
              value: params.find ?? "",
              onChange: (find) => setParams({ find, page: 0 }, "replace")
            }
          ),
          a3(
            Choice,
            {
              label: "Type",
              options: KINDS,
              value: request.kind,
              onChange: (kind) => setParams({ kind: kind !== "ALL" && kind.toLowerCase(), page: 0 })
            }
          )
        ] }),
        a3(OtherAccounts, { totals, what: "This list" }),
        a3(Loaded, { poll, children: ({ queues, matching }) => a3(Card, { flush: !0, footer: matching > PAGE_ROWS && a3(Pager, { page: request.page, total: matching, onChange: turnTo }), children: a3(
          Table,
          {
            label: "Queues",
            rows: queues,
            rowKey: (queue) => queue.name,
            columns: columns(request, setAsked),
            selection: session.mode === "read-write" ? selection : void 0,
            empty: a3(None, { narrowed })
          }
        ) }) }),
        a3(Several, { queues: chosen, onClear: () => setSelected([]) }),
        params.new && may("sqs:CreateQueue") && a3(NewQueueDialog, { onClose: () => setParams({ new: !1 }, "replace") }),
        asked && a3(QueueActDialog, { ...asked, onClose: () => setAsked(void 0) })
      ]
    }
  );
}
function turnTo(page) {
  setParams({ page }), scrollTo(0, 0);
}
function None({ narrowed }) {
  return narrowed ? a3(Empty, { icon: "search", title: "No matching queues", actions: a3(Button, { href: "#/queues", children: "Show all queues" }) }) : a3(Empty, { icon: "queue", title: "No queues yet", children: "A queue stores messages until a consumer receives and deletes them." });
}
function columns(now, onAsk) {
  let sortedBy = (sort) => ({
    sorted: sort !== now.sort ? void 0 : sort === "NAME" === now.reversed ? "descending" : "ascending",
    onSort: () => setParams({ sort: sort.toLowerCase(), reversed: sort === now.sort && !now.reversed, page: 0 })
  });
  return [
    { label: "Name", kind: "fill", cell: (queue) => a3(Name, { queue }), ...sortedBy("NAME") },
    ...SORTS.map((sort) => ({ ...FIGURES[sort], ...sortedBy(sort) })),
    { label: "Dead-letter queue", hide: "medium", cell: (queue) => a3(DeadLetters, { queue }) },
    {
      label: "Partition",
      kind: "number",
      hide: "medium",
      cell: ({ partitions }) => a3("span", { class: "muted", title: partitions.join(", "), children: partitions.length > 1 ? `${partitions.length} partitions` : partitions[0] })
    },
    session.mode === "read-write" && {
      label: "Actions",
      kind: "actions",
      cell: (queue) => a3(Menu, { icon: "more", label: `Actions for ${queue.name}`, children: a3(
        QueueActItems,
        {
          name: queue.name,
          acts: ["send", canRedrive(queue) && "redrive", queue.pause ? "resume" : "pause", "purge", "delete"],
          onAsk
        }
      ) })
    }
  ];
}
function Name({ queue: { name, severity, reasons } }) {
  return a3($, { children: [
    a3("a", { class: "name", href: queueHref(name), title: name, children: name }),
    severity !== "WELL" && a3("span", { class: "queues-reason hint", title: reasons[0]?.text, children: [
      a3(Status, { severity }),
      " ",
      a3("span", { class: "hide-narrow", children: PROBLEMS[reasons[0]?.rule ?? ""] })
    ] })
  ] });
}
function DeadLetters({ queue: { deadLetterQueue, deadLetters } }) {
  return deadLetterQueue ? a3("span", { class: "queues-dead", children: [
    a3("a", { class: "cut", href: queueHref(deadLetterQueue), children: deadLetterQueue }),
    deadLetters > 0 && a3(Badge, { tone: "warn", children: count(deadLetters) })
  ] }) : a3("span", { class: "muted", children: "–" });
}

var Topics = lazy(async () => (await import("./topics.js")).Topics), Topic = lazy(async () => (await import("./topics.js")).Topic), Push = lazy(async () => (await import("./topics.js")).Push), Streams2 = lazy(async () => (await import("./streams.js")).Streams), Stream = lazy(async () => (await import("./streams.js")).Stream), events = () => import("./events.js"), Schedules = lazy(async () => (await events()).Schedules), Schedule = lazy(async () => (await events()).Schedule), Buses = lazy(async () => (await events()).Buses), Bus = lazy(async () => (await events()).Bus), Rule = lazy(async () => (await events()).Rule), Alarms = lazy(async () => (await events()).Alarms), Alarm = lazy(async () => (await events()).Alarm), Connectors = lazy(async () => (await import("./connectors.js")).Connectors), Topology = lazy(async () => (await import("./topology.js")).Topology), Access2 = lazy(async () => (await import("./access.js")).Access), Accounts = lazy(async () => (await import("./accounts.js")).Accounts), Links2 = lazy(async () => (await import("./links.js")).Links), Trace = lazy(async () => (await import("./trace.js")).Trace), Audit = lazy(async () => (await import("./on-call.js")).Audit), DeletedQueues = lazy(async () => (await import("./on-call.js")).DeletedQueues), Cluster = lazy(async () => (await import("./cluster.js")).Cluster), OF_CLUSTER = ["accounts", "cluster", "links", "access"];
function Screen({ path: [place, name, tab], overview }) {
  let [thrown, retry] = b((error) => reportError(error));
  if (thrown)
    return a3(Page, { title: "Something went wrong", children: a3(ErrorNotice, { error: asApiError(thrown), retry }) });
  if (accounts.visited && place && OF_CLUSTER.includes(place))
    return a3(Page, { title: capitalized(place), children: a3(Card, { children: a3(
      Empty,
      {
        icon: "cluster",
        title: "This page is about the whole cluster",
        actions: a3(Button, { href: accountHref("", hrefWith({})), children: "Open it in your own account" })
      }
    ) }) });
  switch (place) {
    case void 0:
      return a3(Overview, { poll: overview });
    case "queues":
      return name ? a3(Queue, { name, tab }) : a3(Queues, { totals: overview.data?.totals });
    case "deleted-queues":
      return a3(DeletedQueues, {});
    case "audit":
      return a3(Audit, {});
    case "topics":
      return name ? a3(Topic, { name, tab }) : a3(Topics, {});
    case "push":
      return a3(Push, {});
    case "streams":
      return name ? a3(Stream, { name, tab }) : a3(Streams2, {});
    case "schedules":
      return name && tab ? a3(Schedule, { group: name, name: tab }) : a3(Schedules, { group: name });
    case "buses":
      return name ? tab ? a3(Rule, { bus: name, name: tab }) : a3(Bus, { name }) : a3(Buses, {});
    case "alarms":
      return name ? a3(Alarm, { name }) : a3(Alarms, {});
    case "connectors":
      return a3(Connectors, { arn: name, name: tab });
    case "topology":
      return a3(Topology, { overview: overview.data });
    case "cluster":
      return a3(Cluster, {});
    case "accounts":
      return a3(Accounts, {});
    case "links":
      return a3(Links2, {});
    case "trace":
      return a3(Trace, { id: name, totals: overview.data?.totals });
    case "access":
      return a3(Access2, { tab: name });
    default:
      return a3(Page, { title: "Not found", children: a3(Card, { children: a3(
        Empty,
        {
          icon: "search",
          title: "This page does not exist",
          actions: a3(Button, { href: "#/", children: "Go to the overview" })
        }
      ) }) });
  }
}

var TOAST_MILLIS = 6e3, NARROW_PLACES = 4;
function Frame() {
  let { path, params } = useRoute(), [overlay, setOverlay] = s2(), overview = usePoll(
    "GetOverview",
    { day: path.length === 0 && params.range === "day", withProblems: !0 },
    { keep: !0 }
  ), may = useMay(
    "",
    PLACES.flatMap((place) => place.needs)
  ), listed = usePoll("ListResources", session.closed ? { connectorsOnly: !0, withoutStatus: !0 } : void 0, {
    everyMillis: 0
  }), lists = (noun) => !session.closed || listed.data?.types.some((type) => type.mayList && (noun ? type.noun === noun : type.hasWork)), byType = {
    connectors: !!lists(),
    buses: !!lists("rule"),
    accounts: may("sqs:ListQueues") || may("tern:DescribeCluster")
  }, places = PLACES.filter((place) => !may.known || (byType[place.path] ?? may(...place.needs))), main = _2(null), screen = path.slice(0, path[0] === "schedules" || path[0] === "buses" ? 3 : 2).join("/"), former = _2(screen);
  useCell(utc), d2(() => listenToKeys(setOverlay), []), d2(() => {
    former.current !== screen && (former.current = screen, main.current?.focus({ preventScroll: !0 }), scrollTo(0, 0));
  }, [screen]);
  let close = () => setOverlay(void 0);
  return a3("div", { class: "frame", children: [
    a3("nav", { class: "side", "aria-label": "Main", children: [
      a3("div", { class: "skip", children: a3(Button, { onClick: () => main.current?.focus(), children: "Skip to content" }) }),
      a3(Brand, {}),
      a3(PlaceLinks, { places, current: path[0] ?? "" }),
      a3("p", { class: "hint", children: [
        "Connected to ",
        session.node,
        a3("br", {}),
        "Tern ",
        session.version
      ] })
    ] }),
    a3(Bar, { overview, onOpen: setOverlay }),
    a3("main", { ref: main, class: "stack", tabIndex: -1, children: [
      accounts.visited && a3(
        Notice,
        {
          actions: a3(Button, { small: !0, href: accountHref("", "#/accounts"), children: "Leave account" }),
          children: [
            "You are working in the account ",
            a3("strong", { children: accountLabel(accounts.visited) }),
            ". The cluster's own problems are not shown here."
          ]
        }
      ),
      a3(Freshness, {}),
      a3(Screen, { path, overview }, screen)
    ] }),
    overlay === "palette" && a3(Palette, { places, totals: overview.data?.totals, onClose: close }),
    overlay === "help" && a3(Help, { onClose: close }),
    a3(Toast, {})
  ] });
}
function PlaceLinks({ places, current }) {
  return a3($, { children: [
    places.map(({ path, icon, label }, at) => a3(
      "a",
      {
        href: `#/${path}`,
        class: at < NARROW_PLACES ? void 0 : "in-menu",
        "aria-current": path === current ? "page" : void 0,
        children: [
          a3(Icon, { name: icon }),
          label
        ]
      },
      path
    )),
    a3("a", { href: "manual/", class: "in-menu", children: [
      a3(Icon, { name: "help" }),
      "Manual"
    ] }),
    a3(Menu, { label: "Menu", children: [
      places.slice(NARROW_PLACES).map(({ path, icon, label }) => a3(MenuItem, { icon, onClick: () => go(`#/${path}`), children: label }, path)),
      a3(MenuItem, { icon: "help", onClick: () => location.assign("manual/"), children: "Manual" })
    ] })
  ] });
}
function Freshness() {
  let sinceMillis = useCell(silentSinceMillis);
  return useCell(paused) ? a3(
    Notice,
    {
      actions: a3(Button, { small: !0, onClick: () => paused.set(!1), children: "Resume" }),
      children: "Automatic refresh is paused."
    }
  ) : sinceMillis ? a3(
    Notice,
    {
      tone: "bad",
      alert: !0,
      actions: a3(Button, { small: !0, onClick: refreshAll, children: "Retry now" }),
      children: [
        a3("strong", { children: [
          "No response since ",
          clock(sinceMillis),
          "."
        ] }),
        " Retrying every 5 seconds. You are seeing the last data received from ",
        session.node,
        "."
      ]
    }
  ) : null;
}
function Toast() {
  let said = useCell(announcement);
  return y2(() => {
    let timer = setTimeout(() => announcement.set(void 0), TOAST_MILLIS);
    return () => clearTimeout(timer);
  }, [said]), a3("div", { class: "toast", role: "status", children: said && a3("p", { children: visible(said.text) }, said) });
}

function Console() {
  let [entered, setEntered] = s2(!1), wasSignedIn = _2(!1), occasion = `${useCell(doubts)} ${useCell(silentSinceMillis)}`, poll = useLoad(
    occasion,
    async (signal) => {
      let answer = await call("GetSession", {}, signal);
      if (answer.ready) setEntered(!0);
      else if (entered) throw new ApiError("NotReady", answer.reason ?? "", 503);
      return accounts.home = answer.account ?? "", Object.assign(session, NO_SESSION, answer, { account: accounts.visited?.id ?? accounts.home }), session;
    },
    { everyMillis: 0, keep: !0 }
  );
  return !poll.data && !poll.error ? a3(Loading, {}) : entered ? (wasSignedIn.current ||= session.signedIn, session.closed && !session.signedIn ? a3(SignIn, { ended: wasSignedIn.current }) : a3(chosenAccount ? Visit : Frame, {}, `${accounts.home} ${session.name}`)) : a3(Waiting, { poll });
}
function Visit() {
  let poll = useLoad(
    chosenAccount,
    async (signal) => {
      let { accounts: found, next } = await call("ListAccounts", {}, signal), isHome = next || found.some(({ account }) => account?.id === accounts.home);
      if (accounts.visited = isHome ? void 0 : found[0]?.account, session.account = accounts.visited?.id ?? accounts.home, found.length === 0) throw new ApiError("", "The node does not list this account.", 400);
      return !0;
    },
    { everyMillis: 0 }
  );
  return poll.error && (!poll.data || poll.error.status === 403) ? a3(NoEntry, { poll }) : poll.data ? a3(Frame, {}) : a3(Loading, {});
}

var applyTheme = () => document.documentElement.setAttribute("data-theme", theme.get());
theme.listen(applyTheme);
applyTheme();
J(a3(Console, {}), document.getElementById("console"));

export {
  $,
  s2 as s,
  y2 as y,
  d2 as d,
  _2 as _,
  A2 as A,
  asApiError,
  call,
  refreshAll,
  useLoad,
  usePoll,
  inSteps,
  useAct,
  a3 as a,
  Icon,
  classes,
  Button,
  copy,
  CopyButton,
  theme,
  utc,
  count,
  plural,
  rate,
  percent,
  bytes,
  duration,
  ago,
  clock,
  moment,
  dateTime,
  withOwnTimes,
  visible,
  sentence,
  capitalized,
  session,
  accounts,
  queueUrl,
  queueArn,
  topicArn,
  streamArn,
  isOwn,
  nameOf,
  useMay,
  TextField,
  SelectField,
  Checkbox,
  Choice,
  SearchField,
  TONES,
  Status,
  Badge,
  Text,
  Count,
  Rate,
  Time,
  Progress,
  Empty,
  Notice,
  ErrorNotice,
  Loading,
  Loaded,
  Dialog,
  ActDialog,
  TypeNameDialog,
  lazy,
  Menu,
  MenuItem,
  Page,
  Tabs,
  Card,
  Stats,
  Stat,
  Facts,
  Fact,
  Code,
  QueueField,
  href,
  queueHref,
  topicHref,
  streamHref,
  accountHref,
  topologyHref,
  pageOf,
  useRoute,
  go,
  hrefWith,
  setParams,
  Table,
  PAGE_ROWS,
  Pager,
  pager,
  OtherAccounts,
  endOf,
  resourceHref,
  typeOf,
  isApplication,
  Plot,
  valuesOf,
  RATES,
  millisAt,
  Charts,
  SendersWarning,
  SWITCH,
  ATTRIBUTES,
  isFifo,
  redrivePolicy,
  flawOfPolicy,
  useFeeders,
  canRedrive,
  useBatches,
  RateField,
  useQueueRights,
  exactly,
  AttributeField,
  ReceivesField,
  problemKey,
  Why,
  RecordDialog,
  principalName,
  tagQueue,
  TagDialog
};
